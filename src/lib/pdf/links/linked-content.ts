/**
 * Links to external content are removed from a document before it is converted to PDF. This error is thrown if a link
 * cannot be removed, or if removing it would leave content missing from the pages.
 */
export class LinkedContentError extends Error {}
