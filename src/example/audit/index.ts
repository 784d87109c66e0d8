// The audit unit's records in the example province.
import type {Deps} from '#core'
import {auditors} from './auditors.ts'
import {engagements} from './engagements.ts'
import {planning} from './planning.ts'

export async function demo(deps: Deps): Promise<void> {
  await auditors(deps)
  await planning(deps)
  await engagements(deps)
}
