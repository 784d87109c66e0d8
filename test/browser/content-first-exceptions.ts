// The pages to which the rules of `every-page-content-first.test.ts` do not apply, by route, each with its reason.

/** Records that may be longer than three screens. */
export const longRecordExceptions: Record<string, string> = {
  '/decisions/:id': 'Whoever is to sign reads the whole text first. For other readers a long text is folded.',
  '/meetings/:id/items/:item': 'A member comes to read the item’s enclosures, so their pages are shown unfolded.',
  '/personnel/leave/totals/:half': 'It is the list of a half-year, with 50 rows on a page.',
  '/audit/engagements/:id/ledgers/:ledgerId':
    'Its first page is folded. A later page is opened to read its 50 rows, and shows them all.',
}

/** Pages whose first content may be below the first screen. A final `?` limits an exception to addresses with a query. */
export const lowContentExceptions: Record<string, string> = {
  '/settings': 'Its content is the folded groups of settings. They begin on the first screen, but are only headings.',
  '/audit/schedule?': 'A year without a holiday table begins with a warning that its working days are wrong.',
  '/dispatch/:subject/:id/:paper': 'This is a form, which first says which files will leave the office.',
  '/audit/engagements/:id': 'On a phone the first screen is the next step and what blocks it, which the team came for.',
}
