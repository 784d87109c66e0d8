/**
 * How an error in a table's rows is corrected: the routes of the forms that correct or withdraw a row. If there is no
 * such form, the reason: the `law` forbids it, or the rows are `derived` from other data.
 */
export type TableCorrectionMethod = readonly [string, ...string[]] | {law: string} | {derived: string}
