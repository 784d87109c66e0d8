// Disposes of an appraisal round with all its appraisals. Its name, unit, dates, weights and bands are kept, as is
// everything written to personnel files, orders and individual development plans.

import {inBatches, lockRow, type Reader, type Tx, visible} from '#core'
import {pluckIds} from '#lib'
import {deleteResultsOfRecords} from '#modules/compliance'
import {type DisposableRecordType, wipeDataAttachedToRecords} from '#services/disposal'
import {type Day, fullName} from '#thai'
import {appraisalResultSubject, appraisalSubject, grievanceSubject} from '../appraisal/appraisal.ts'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {appraisalRuleSubject} from '../calibration/rule-subject/index.ts'
import {appraisalRounds} from './round.store.ts'
import {formatAppraisalRoundCode, roundSubject} from './round.ts'

const selectAppraisals = (db: Reader, roundId: string) =>
  db.selectFrom('appraisal').where('appraisal.roundId', '=', roundId)

const selectShares = (db: Reader, roundId: string) =>
  selectAppraisals(db, roundId).innerJoin('appraisalShare', 'appraisalShare.appraisalId', 'appraisal.id')

const selectGrievances = (db: Reader, roundId: string) =>
  selectAppraisals(db, roundId).innerJoin('appraisalGrievance', 'appraisalGrievance.appraisalId', 'appraisal.id')

const selectOpinions = (db: Reader, roundId: string) => db.selectFrom('appraisalOpinion').where('roundId', '=', roundId)

const collectDistinctStrings = (rows: readonly object[]): string[] => [
  ...new Set(rows.flatMap((row) => Object.values(row)).filter((value) => typeof value === 'string')),
]

/** The last day on which anything happened in a round or was due. Null while a grievance or an objection is undecided. */
async function findLastActivityDate(db: Reader, {id, acknowledgedBy}: AppraisalRoundTable): Promise<Day | null> {
  const grievances = await selectGrievances(db, id).select('decidedOn').execute()
  const opinions = await selectOpinions(db, id).select(['agrees', 'heldOn', 'answeredOn']).execute()
  if (grievances.some(({decidedOn}) => decidedOn === null)) return null
  if (opinions.some(({agrees, answeredOn}) => agrees === 0 && answeredOn === null)) return null
  const forms = await selectAppraisals(db, id).select(['toldOn', 'acknowledgedOn']).distinct().execute()
  const honours = await db.selectFrom('appraisalHonours').select('publishedOn').where('roundId', '=', id).execute()
  const days = collectDistinctStrings([...grievances, ...opinions, ...forms, ...honours])
  return days.reduce((last, day) => (day > last ? day : last), acknowledgedBy)
}

/** Collects a round's personal data: the names of the appraised officials and their superiors, and all free text. */
async function collectPersonalTexts(db: Reader, id: string): Promise<string[]> {
  const forms = selectAppraisals(db, id)
  const shares = selectShares(db, id)
  const people = collectDistinctStrings([
    ...(await forms.select(['officialId', 'assessorId', 'reviewerId', 'upperId']).execute()),
    ...(await shares.select('appraisalShare.assessorId').distinct().execute()),
  ])
  const names: string[] = []
  await inBatches(people, async (some) => {
    const officials = db.selectFrom('official').select(['title', 'firstName', 'surname']).where('id', 'in', some)
    names.push(...(await officials.execute()).map(fullName))
  })
  const written: object[] = []
  for (const query of [
    db.selectFrom('appraisalRound').select(['method', 'competencies']).where('id', '=', id),
    forms.select(['refusalWitness', 'refusalReason']).distinct(),
    shares.select(['comment', 'selfComment', 'scoredByName']).distinct(),
    shares
      .innerJoin('appraisalItem', 'appraisalItem.shareId', 'appraisalShare.id')
      .select(['name', 'target', 'note'])
      .distinct(),
    forms
      .innerJoin('appraisalReview', 'appraisalReview.appraisalId', 'appraisal.id')
      .select(['reason', 'appraisalReview.recordedByName'])
      .distinct(),
    forms
      .innerJoin('appraisalDevelopment', 'appraisalDevelopment.appraisalId', 'appraisal.id')
      .select(['need', 'way', 'period']),
    selectGrievances(db, id).select(['reason', 'filedWith', 'outcome']),
    selectOpinions(db, id).select(['opinion', 'answerReason']),
  ])
    for (const row of await query.execute()) written.push(row)
  return [...names, ...collectDistinctStrings(written)]
}

/**
 * Finds the IDs of a round's withdrawn appraisals or grievances. Their rows are deleted, so they are found through the
 * withdrawal event, which names the round.
 */
const findWithdrawnRecords = (db: Reader, roundId: string, type: string) =>
  db
    .selectFrom('event')
    .innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select('event.subjectId as id')
    .where('event.type', '=', type)
    .where('eventPayload.body', 'like', `%${roundId}%`)
    .execute()

async function destroy(tx: Tx, id: string): Promise<void> {
  const {db} = tx
  const forms = pluckIds([
    ...(await selectAppraisals(db, id).select('id').execute()),
    ...(await findWithdrawnRecords(db, id, 'performance.appraisal.withdrawn')),
  ])
  const shares = pluckIds(await selectShares(db, id).select('appraisalShare.id').execute())
  await wipeDataAttachedToRecords(tx, {
    [roundSubject]: [id],
    [appraisalSubject]: forms,
    [appraisalResultSubject]: forms,
    [grievanceSubject]: pluckIds([
      ...(await selectGrievances(db, id).select('appraisalGrievance.id').execute()),
      ...(await findWithdrawnRecords(db, id, 'performance.appraisal-grievance.withdrawn')),
    ]),
  })
  await deleteResultsOfRecords(tx, appraisalRuleSubject.subject.name, forms)
  for (const table of ['appraisalOpinion', 'appraisalScreening', 'appraisalHonours', 'appraisalReminder'] as const)
    await db.deleteFrom(table).where('roundId', '=', id).execute()
  await inBatches(shares, (some) => db.deleteFrom('appraisalItem').where('shareId', 'in', some).execute())
  await inBatches(forms, async (some) => {
    // Keep the individual development plans and only clear their link to the appraisal. Each plan has its own copy of
    // the training needs.
    await db.updateTable('individualPlan').set({appraisalId: null}).where('appraisalId', 'in', some).execute()
    for (const table of ['appraisalShare', 'appraisalReview', 'appraisalDevelopment', 'appraisalGrievance'] as const)
      await db.deleteFrom(table).where('appraisalId', 'in', some).execute()
    await db.deleteFrom('appraisal').where('id', 'in', some).execute()
  })
  await appraisalRounds.update(tx, await appraisalRounds.locked(tx, id, null), {
    method: '',
    competencies: JSON.stringify({forAll: [], byType: {}}),
    decisionId: null,
    announcementNumber: null,
    screenedOn: null,
    screening: null,
    state: 'destroyed',
    destroyedOn: tx.today,
  })
}

export const disposableRounds: DisposableRecordType = {
  subject: roundSubject,
  async ended(db, ability, until, id) {
    const rows = await db
      .selectFrom('appraisalRound')
      .selectAll()
      // Require the edit permission, because everyone may read a round but only its HR staff may read all its
      // appraisals.
      .where(visible(ability, 'edit', roundSubject, 'appraisalRound'))
      .where('state', '=', 'told')
      .where('acknowledgedBy', '<=', until)
      .$if(id !== undefined, (query) => query.where('id', '=', id ?? ''))
      .orderBy('id')
      .execute()
    const ended = []
    for (const row of rows) {
      const endedOn = await findLastActivityDate(db, row)
      if (endedOn !== null && endedOn <= until)
        ended.push({id: row.id, reference: formatAppraisalRoundCode(row), endedOn})
    }
    return ended.sort((a, b) => a.endedOn.localeCompare(b.endedOn))
  },
  async numbered(db, ability, code) {
    const rows = await appraisalRounds.all(db, ability).where('destroyedOn', 'is', null).execute()
    return rows.find((row) => formatAppraisalRoundCode(row) === code.toUpperCase())?.id
  },
  async contents({db}, ids) {
    const contents = []
    for (const id of ids) contents.push({id, ids: [id], words: await collectPersonalTexts(db, id)})
    return contents
  },
  async lock(tx, id) {
    await appraisalRounds.locked(tx, id, null)
    // Lock the appraisals too, because filing a grievance locks only its appraisal.
    await lockRow(tx.db, selectAppraisals(tx.db, id).select('id')).execute()
  },
  destroy,
}
