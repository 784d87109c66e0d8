import type {Kit} from './engagement-kit.ts'
import * as money from './engagement-kits-money.ts'
import * as ordered from './engagement-kits-ordered.ts'
import * as procurement from './engagement-kits-procurement.ts'

/** The work programme of each kind of audit, by name. */
export const kits = {...procurement, ...money, ...ordered}
export type KitName = keyof typeof kits

export function chooseKit(name: KitName, passed: number | undefined): Kit {
  const kit: Kit = kits[name]
  return {...kit, procedures: kit.procedures.map((each, at) => (at === passed ? {...each, ...each.whenPassed} : each))}
}
