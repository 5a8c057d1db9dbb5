// Why a file is refused.

export const DEPTH_MAX = 100;
export const TOO_DEEP = `Values are nested more than ${DEPTH_MAX} levels deep`;

export class FileFault extends Error {
  /** @param line counts from 1; null if the fault concerns the whole file */
  constructor(line, message) {
    super(message);
    this.line = line;
  }
}

/** For what the command line may read, but the console cannot promise to read the same way. */
export const unsupported = (line, what) => new FileFault(line, `The console does not support ${what}. Use parley config apply`);
