// Test cases for the list pages on which users can sort rows and count them by group. Each case names a demo account
// that may open the page.

/**
 * A sortable list and an account that may read it. If `isMain` is set, the list must show five rows on a laptop screen
 * without scrolling.
 */
type ArrangedList = {account: string; path: string; isMain: boolean}

export const sortableListCases: ArrangedList[] = []
