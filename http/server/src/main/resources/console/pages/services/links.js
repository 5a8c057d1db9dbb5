// Addresses of services.

export const serviceLink = (service, more = {}) => `services?${new URLSearchParams({ service, ...more })}`;
export const configLink = (query) => `config?${new URLSearchParams(query)}`;
export const rolloutLink = (id) => configLink({ view: 'rollouts', rollout: id });
export const reviewLink = (id) => configLink({ view: 'reviews', review: id });
