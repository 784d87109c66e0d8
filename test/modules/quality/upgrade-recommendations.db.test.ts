import test from 'ava'
import {migrate} from '#core'
import {releasedDatabase} from '../../support/released.ts'
import {formatsBefore} from '../../support/released-formats.ts'

for (const format of formatsBefore('0181'))
  test(`format ${format}: overwritten recommendations and declarations are recovered`, async (t) => {
    const db = await releasedDatabase(t, format)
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
    t.like(await db.selectFrom('assessmentAssessor').select('declaredOn').execute(), [{declaredOn}])
  })
