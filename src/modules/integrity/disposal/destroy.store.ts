// Of a destroyed docket stay its number and what the statistics count, and the orders of the province's register.

import type {Reader, Tx} from '#core'
import {idsOf} from '#lib'
import {forgetResults} from '#modules/compliance'
import {wipe} from '#services/disposal'
import {complainantSubject} from '../complainant/complainant.ts'
import {dockets} from '../docket/docket.store.ts'
import {docketSubject, stepSubject} from '../docket/docket.ts'
import type {StepTable} from '../docket/tables.ts'
import {subjects} from '../rule-subject/subjects.ts'

/** The rows of these dockets in which a name may stand. */
export async function rowsOf(db: Reader, ids: string[]) {
  return {
    dockets: await db.selectFrom('docket').selectAll().select('id as docketId').where('id', 'in', ids).execute(),
    complainants: await db.selectFrom('complainant').selectAll().where('docketId', 'in', ids).execute(),
    accused: await db.selectFrom('accused').selectAll().where('docketId', 'in', ids).execute(),
    steps: await db.selectFrom('docketStep').selectAll().where('docketId', 'in', ids).execute(),
    bars: await db.selectFrom('docketBar').selectAll().where('docketId', 'in', ids).execute(),
    unsealings: await db.selectFrom('unsealing').selectAll().where('docketId', 'in', ids).execute(),
  }
}

/** The details from which `standing.ts` and `statistics.ts` tell how a docket ended. None of them is typed. */
const counted = 'accusedIds changes end grounds late outcome penalty penaltyStepId stands stillOurs'.split(' ')

/** It took a number of the register of orders, and its text lies nowhere else. */
function isOrder({state, paper, details}: StepTable): boolean {
  const {effect, orderId, outlives} = JSON.parse(details)
  return (
    (state === 'done' || state === 'revoked') &&
    paper !== null &&
    (outlives || effect !== undefined || orderId !== undefined)
  )
}

async function emptySteps({db}: Tx, steps: readonly StepTable[]): Promise<void> {
  const emptied = {words: null, said: '[]', typed: null, decisionId: null, withdrawnReason: null, recordedByName: ''}
  for (const step of steps) {
    const details = JSON.stringify(JSON.parse(step.details), counted)
    const left = {...emptied, details, ...(!isOrder(step) && {letter: null, paper: null, signature: null})}
    if (step.state === 'done' || isOrder(step))
      await db.updateTable('docketStep').set(left).where('id', '=', step.id).execute()
    else await db.deleteFrom('docketStep').where('id', '=', step.id).execute()
  }
}

/** Bars go on closing the orders, and the committee's items and resolutions, without saying why. */
async function emptyBars({db}: Tx, ids: string[], steps: readonly StepTable[]): Promise<void> {
  const outlived = steps.filter((step) => isOrder(step) || (step.kind === 'sent-to-committee' && step.state === 'done'))
  await db
    .deleteFrom('docketBar')
    .where('docketId', 'in', ids)
    .where((where) =>
      where('liftedReason', 'is not', null).or('docketId', 'not in', ['', ...outlived.map(({docketId}) => docketId)]),
    )
    .execute()
  await db
    .updateTable('docketBar')
    .set({name: '', why: 'named', recordedByName: ''})
    .where('docketId', 'in', ids)
    .execute()
}

const nobody = {
  officialId: null,
  accountId: null,
  name: '',
  post: null,
  personnelType: null,
  positionType: null,
  positionLevel: null,
  agencyId: null,
  agency: null,
  ministry: null,
  department: null,
  administration: null,
  recordedByName: '',
}

const wordless = {
  sender: null,
  letter: null,
  title: '',
  against: null,
  what: '',
  whenWhere: null,
  evidence: null,
  witnesses: null,
  recordedByName: '',
}

/** They are locked. */
export async function destroyDockets(tx: Tx, ids: string[]): Promise<void> {
  const {db} = tx
  const {steps, ...rows} = await rowsOf(db, ids)
  const records = {[docketSubject]: ids, [stepSubject]: idsOf(steps), [complainantSubject]: idsOf(rows.complainants)}
  await wipe(tx, records, idsOf(steps.filter(isOrder)))
  for (const {name} of Object.values(subjects)) await forgetResults(tx, name, [...ids, ...idsOf(rows.accused)])
  for (const table of ['unsealing', 'custodian', 'complainant', 'docketDuty'] as const)
    await db.deleteFrom(table).where('docketId', 'in', ids).execute()
  await emptySteps(tx, steps)
  await emptyBars(tx, ids, steps)
  await db.deleteFrom('accused').where('docketId', 'in', ids).where('removedReason', 'is not', null).execute()
  await db.updateTable('accused').set(nobody).where('docketId', 'in', ids).execute()
  for (const docket of rows.dockets) await dockets.update(tx, docket, {...wordless, destroyedOn: tx.today})
}
