import test from 'ava'
import {migrate} from '#core'
import {newId} from '#lib'
import {openReleasedDatabase} from '../../support/releases/released.ts'
import {listFormatsBeforeMigration} from '../../support/releases/released-formats.ts'

const departures = [
  {verbs: ['assessor-ended', 'concluded'], hasConcluded: true, staysAuthor: 1},
  {verbs: ['concluded', 'assessor-ended'], hasConcluded: false, staysAuthor: 1},
  {verbs: ['assessor-ended', 'concluded'], hasConcluded: false, staysAuthor: null},
]

/** For each of `departures`, creates an assessment whose assessor has left, and appends its events to the trail. */
async function addDepartures(db: Awaited<ReturnType<typeof openReleasedDatabase>>) {
  const part = await db.selectFrom('assessmentAssessor').selectAll().executeTakeFirstOrThrow()
  const {id: accountId} = await db.selectFrom('account').select('id').executeTakeFirstOrThrow()
  const assessment = await db.selectFrom('qualityAssessment').selectAll().executeTakeFirstOrThrow()
  const last = await db.selectFrom('event').selectAll().orderBy('id', 'desc').limit(1).executeTakeFirstOrThrow()
  for (const [index, {verbs, hasConcluded}] of departures.entries()) {
    const assessmentId = newId()
    await db
      .insertInto('qualityAssessment')
      .values({...assessment, id: assessmentId, fiscalYear: 2550 + index})
      .execute()
    await db
      .insertInto('assessmentAssessor')
      .values({...part, id: newId(), assessmentId, accountId, endedOn: part.toDay})
      .execute()
    const event = {
      ...last,
      subject: 'QualityAssessment',
      subjectId: assessmentId,
      accountId: hasConcluded ? accountId : null,
    }
    await db
      .insertInto('event')
      .values(verbs.map((verb) => ({...event, id: newId(), type: `quality.assessment.${verb}`})))
      .execute()
  }
}

for (const format of listFormatsBeforeMigration('0181'))
  test(`upgrading from database format ${format} recovers overwritten recommendations, authors and declarations`, async (t) => {
    const db = await openReleasedDatabase(t, format)
    const before = await db
      .selectFrom('improvementAction')
      .select(['id', 'assessmentId', 'practice', 'gap', 'state', 'carriedFromId'])
      .execute()
    const [replacing, copy] = before.filter(({state, carriedFromId}) => state === 'open' && carriedFromId)
    if (!replacing || !copy) return t.fail('the example has two open improvements that were carried over')
    const updateScore = ({assessmentId, practice}: typeof copy, text: string | null) =>
      db
        .updateTable('practiceScore')
        .set({gap: text, remedy: text})
        .where('assessmentId', '=', assessmentId)
        .where('practice', '=', practice)
        .execute()
    await updateScore(replacing, 'เรื่องใหม่')
    await updateScore(copy, null)
    await db
      .updateTable('improvementAction')
      .set({gap: 'เรื่องใหม่', remedy: 'วิธีของหน่วย', state: 'done', doneOn: '2026-05-01'})
      .where('id', '=', replacing.id)
      .execute()
    const {declaredOn} = await db.selectFrom('assessor').select('declaredOn').executeTakeFirstOrThrow()
    await db.updateTable('assessor').set({declaredOn: '2032-01-01'}).execute()
    await addDepartures(db)

    await migrate(db)

    const after = await db
      .selectFrom('improvementAction')
      .select(['id', 'assessmentId', 'gap', 'remedy', 'recommendation', 'state', 'doneOn', 'carriedFromId'])
      .execute()
    const find = (id: string | null) => after.find((each) => each.id === id)
    t.is(after.length, before.length)
    t.like(find(replacing.carriedFromId), {state: 'open', gap: replacing.gap})
    t.like(find(replacing.id), {
      state: 'open',
      doneOn: null,
      carriedFromId: null,
      recommendation: 'เรื่องใหม่',
      remedy: 'วิธีของหน่วย',
    })
    t.is(find(copy.id)?.assessmentId, find(copy.carriedFromId)?.assessmentId)
    t.is(after.filter(({state}) => state === 'open').length, 3)
    t.like(await db.selectFrom('assessmentAssessor').select('declaredOn').distinct().execute(), [{declaredOn}])
    t.deepEqual(
      await db
        .selectFrom('assessmentAssessor')
        .select('staysAuthor')
        .where('endedOn', 'is not', null)
        .orderBy('id')
        .execute(),
      departures.map(({staysAuthor}) => ({staysAuthor})),
    )
  })
