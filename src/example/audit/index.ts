// The audit unit's records in the example province.
import type {Parts} from '#core'
import {auditors} from './auditors.ts'
import {engagements} from './engagements.ts'
import {planning} from './planning.ts'

export async function demo(parts: Parts): Promise<void> {
  await auditors(parts)
  await planning(parts)
  await engagements(parts)
}
