import * as money from './engagement-kits-money.ts'
import * as ordered from './engagement-kits-ordered.ts'
import * as procurement from './engagement-kits-procurement.ts'

/** The work programme of each kind of audit, by name. */
export const kits = {...procurement, ...money, ...ordered}
export type KitName = keyof typeof kits
