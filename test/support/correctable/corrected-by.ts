/**
 * How an error in a table's rows is put right: the addresses of the forms that correct or withdraw them; or why no person
 * can: `law` forbids it, or the rows are `derived` from others and follow them.
 */
export type CorrectedBy = readonly [string, ...string[]] | {law: string} | {derived: string}
