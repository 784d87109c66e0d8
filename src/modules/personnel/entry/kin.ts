// A family entry shuts both relatives out of each other's cases, so it can be used to get rid of a reader.
import type {Alert, Tx} from '#core'
import {invalidField} from '#lib'
import {overseerAccounts} from '#services/accounts'
import {isSamePerson} from '#services/from-paper'
import {fullName} from '#thai'
import type {OfficialRow} from '../official/official-row.ts'

/** The alert names no relative, as only HR reads families. @throws Refusal invalid: the typist is that relative */
export async function guardKin(
  tx: Tx,
  row: OfficialRow,
  {details}: {details: {relative?: unknown}},
): Promise<Alert | undefined> {
  if (!details.relative) return undefined
  const relative = {name: String(details.relative)}
  const overseers = await overseerAccounts(tx.db, tx.today)
  const owner = overseers.find((each) => isSamePerson(each, {name: fullName(row), officialId: row.id}))
  if (owner && isSamePerson(relative, tx.actor)) throw invalidField('relative', 'entry.problem.ownKin')
  const name = (owner ?? overseers.find((each) => isSamePerson(each, relative)))?.name
  return name ? {key: 'official.alert.kin', values: {name}} : undefined
}
