/** Thrown for a link that cannot be removed, or whose content would be missing from the pages without the link. */
export class LinkedContentError extends Error {}
