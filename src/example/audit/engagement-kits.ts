import type {DemoWorkProgramme} from './engagement-kit.ts'
import * as money from './engagement-kits-money.ts'
import * as ordered from './engagement-kits-ordered.ts'
import * as procurement from './engagement-kits-procurement.ts'

/** The work programme of each kind of audit, by name. */
export const demoWorkProgrammes = {...procurement, ...money, ...ordered}
export type DemoWorkProgrammeName = keyof typeof demoWorkProgrammes

export function chooseDemoWorkProgramme(name: DemoWorkProgrammeName, passed: number | undefined): DemoWorkProgramme {
  const kit: DemoWorkProgramme = demoWorkProgrammes[name]
  return {...kit, procedures: kit.procedures.map((each, at) => (at === passed ? {...each, ...each.whenPassed} : each))}
}
