// Of an engagement that is destroyed, its number, kind, agency and days stay, with its place in the plan: so plans stay
// carried out, and what it audited stays audited.

import {inBatches, lockRow, type Reader, type Tx, translator} from '#core'
import {forgetResults} from '#modules/compliance'
import {endGrantsOverRecord} from '#services/accounts'
import {type Content, type Disposable, textsIn, wipe} from '#services/disposal'
import {engagementRuleSubject} from '../fieldwork/engagement/engagement.rule-subject.ts'
import {engagements} from '../fieldwork/engagement/engagement.store.ts'
import {peersOf} from '../fieldwork/team/team.store.ts'
import {findingRuleSubject} from '../follow-up/finding/rule-subject/rule-subject.ts'
import {auditorNames} from '../planning/auditor/auditor.store.ts'
import {belongings, deleteWithin, idsWithin, removedWithin, writtenWithin} from './belongings.store.ts'
import {endedEngagements, referenceOf, undestroyed} from './ended.store.ts'

const placeholder = translator('th')('disposal.placeholder')

const emptied = {
  title: placeholder,
  specialReason: null,
  specialLetter: null,
  scope: null,
  criteria: null,
  risks: null,
  conclusion: null,
  askedBy: null,
  answer: null,
  noticeLetter: null,
  cancelReason: null,
  atReport: null,
}

/** What people wrote, without the name of whoever typed it; and the names of its auditors. */
async function contentOf(db: Reader, id: string): Promise<Content> {
  const rows = await writtenWithin(db, await idsWithin(db, id))
  const texts = rows.flatMap(textsIn)
  const officials = new Set(rows.map((row) => String(row.officialId ?? row.auditorId ?? '')))
  return {id, ids: [id], words: [...new Set(texts), ...(await auditorNames(db, [...officials])).values()]}
}

async function destroy(tx: Tx, id: string): Promise<void> {
  const {db, today} = tx
  const row = await engagements.locked(tx, id, null)
  const [ended] = await endedEngagements(db, tx.ability, today, id)
  if (!ended) throw new Error(`engagement ${id} has not ended`)
  const ids = await idsWithin(db, id)
  const records: Record<string, string[]> = {Engagement: [id]}
  for (const {table, subjects = []} of belongings) for (const name of subjects) records[name] = ids.get(table) ?? []
  for (const {subject, subjectId} of await removedWithin(db, row))
    records[subject] = [...new Set([...(records[subject] ?? []), subjectId])]

  const peer = {role: 'peer-reviewer', scopeKind: 'engagement', scopeId: id} as const
  for (const {accountId} of await peersOf(db, id))
    await endGrantsOverRecord(tx, accountId, peer, {unitId: row.unitId, reason: placeholder})
  // evidence holds on to its files, while signatures and follow-ups can go only after the wiping is in the trail
  await db.deleteFrom('evidence').where('engagementId', '=', id).execute()
  await wipe(tx, records)
  await deleteWithin(db, ids)
  await inBatches([...ids.values()].flat(), (some) => db.deleteFrom('searchEntry').where('id', 'in', some).execute())
  await forgetResults(tx, engagementRuleSubject.subject.name, [id])
  await forgetResults(tx, findingRuleSubject.subject.name, ids.get('finding') ?? [])
  await engagements.update(tx, row, {...emptied, endedOn: ended.endedOn, destroyedOn: today})
}

export const disposableEngagements: Disposable = {
  subject: 'Engagement',
  ended: endedEngagements,
  numbered: async (db, ability, reference) =>
    (await undestroyed(db, ability).execute()).find((row) => referenceOf(row) === reference)?.id,
  async contents({db}, ids) {
    const contents = []
    for (const id of ids) contents.push(await contentOf(db, id))
    return contents
  },
  async lock(tx, id) {
    await engagements.locked(tx, id, null)
    // a step of a tort case locks only its finding
    await lockRow(tx.db, tx.db.selectFrom('finding').select('id').where('engagementId', '=', id)).execute()
  },
  destroy,
}
