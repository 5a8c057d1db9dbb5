// Runs before the first paint, so that the page never flashes in the other colours.
try {
  const chosen = localStorage.getItem('parley.theme');
  if (chosen) document.documentElement.dataset.theme = chosen;
} catch { /* storage may be forbidden; then the system's colours count */ }
