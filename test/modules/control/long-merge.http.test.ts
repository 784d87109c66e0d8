import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import {onServer} from '../../support/database.ts'
import {writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {setUpControlOfficeInDecember} from '../../support/modules/control/december-office.ts'
import {openRenderedForm, thaiText} from '../../support/pages/long-form.ts'

/** Sets up a report for which `count` agencies have submitted texts at full length, each with `rowCount` risks. */
async function setUpSubmittedAssessments(t: ExecutionContext, count: number, rowCount: number) {
  const {call, deps, secretary} = await setUpControlOfficeInDecember(t)
  const {report, first} = await call()
  await first.write()
  await first.submit()
  const texts = Array.from({length: count}, (_, at) => `${thaiText(3996)}${1000 + at}`)
  await writeFixtureInTransaction(deps, async (db) => {
    const row = await db.selectFrom('controlRow').selectAll().executeTakeFirstOrThrow()
    const assessments = db.selectFrom('controlAssessment').selectAll()
    const assessment = await assessments.where('id', '=', row.assessmentId).executeTakeFirstOrThrow()
    const units = db.selectFrom('unit').selectAll()
    const unit = await units.where('id', '=', assessment.unitId).executeTakeFirstOrThrow()
    await db.deleteFrom('controlRow').execute()
    for (const [at, text] of texts.entries()) {
      const [unitId, assessmentId] = [newId(), newId()]
      const own = {environment: text, riskAssessment: text, activities: text, information: text, monitoring: text}
      await db
        .insertInto('unit')
        .values({...unit, id: unitId, name: `หน่วยงานที่ ${at}`, abbreviation: null})
        .execute()
      await db
        .insertInto('controlAssessment')
        .values({...assessment, ...own, id: assessmentId, unitId})
        .execute()
      const rows = Array.from({length: rowCount}, () => ({...row, id: newId(), assessmentId, unitId}))
      if (rowCount > 0) await db.insertInto('controlRow').values(rows).execute()
    }
  })
  const open = () => openRenderedForm(secretary.client, `${report}/merge`)
  return {texts, open, read: async (page: string) => (await secretary.client.get(`${report}/${page}`)).text}
}

test('merging keeps the full texts and 1,200 risks of 80 agencies, and the form can be saved again', async (t) => {
  const {texts, open, read} = await setUpSubmittedAssessments(t, 80, 15)
  t.is(await (await open()).submit({verdict: 'adequate'}), 'saved')
  const printed = await read('print/4')
  t.is(texts.filter((text) => printed.includes(text)).length, 80)
  const again = await open()
  t.is(again.fields.filter(({name}) => name === 'rows').length, 1200)
  t.is(await again.submit({verdict: 'inadequate'}), 'saved')
})

test('assessments without any risk can be merged', async (t) => {
  const {texts, open, read} = await setUpSubmittedAssessments(t, 1, 0)
  t.is(await (await open()).submit({verdict: 'adequate'}), 'saved')
  t.true((await read('print/4')).includes(String(texts[0])))
  t.regex(await read('print/5'), /ปค\. ?5/)
})

onServer(test)('a record that the database server cannot take is refused on its form', async (t) => {
  if (process.env.TEST_SERVER_KIND === 'MySQL') return t.pass('MySQL takes 64 MB, which no form reaches.')
  const {open} = await setUpSubmittedAssessments(t, 300, 1)
  const form = await open()
  t.regex(await form.submit({verdict: 'adequate'}), /^413 .*ข้อความมีขนาดเกินที่ฐานข้อมูลเก็บได้/)
  t.is(await form.submit({verdict: 'adequate', environment: 'ย่อ', activities: 'ย่อ'}), 'saved')
})
