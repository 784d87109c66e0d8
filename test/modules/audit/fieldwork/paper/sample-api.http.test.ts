import test from 'ava'
import {postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {setUpWorkingPaperOffice, workingPaperInput} from '../../../../support/modules/audit/working-papers.ts'
import {answerAll, createApiClient} from '../../../../support/services/tokens.ts'

const buildCsv = (...lines: string[]) => ({field: 'file', name: 'ทะเบียน.csv', bytes: Buffer.from(lines.join('\n'))})

const rows = Array.from({length: 12}, (_, at) => `${at + 1},ฎ.${at + 1}`)

test('a team auditor’s program draws a repeatable sample from a column of a file, which the page then shows', async (t) => {
  const {auditor, governor, engagementId} = await setUpWorkingPaperOffice(t)
  const paper = await postAndAssertAccepted(t, auditor, `/audit/engagements/${engagementId}/papers`, {
    ...workingPaperInput,
    reference: 'A-1',
  })
  const program = await createApiClient(auditor.client)
  const file = buildCsv('ลำดับ,เลขที่ฎีกา', ...rows)
  const fields = {column: 'เลขที่ฎีกา', size: '4', seed: '7'}
  const draw = (more = {}, who = program) => who.upload(`${paper}/sample`, {...fields, ...more}, file)
  t.is((await draw({}, await createApiClient(governor.client))).status, 403)
  t.deepEqual(Object.keys((await draw({size: '13'})).json().error.fields), ['size'])
  const {sample} = (await draw()).json()
  t.like(sample, {count: 12, size: 4, method: 'random', seed: '7', source: 'ทะเบียน.csv · เลขที่ฎีกา'})
  t.is(sample.drawn[0].text, `ฎ.${sample.drawn[0].number}`)
  t.deepEqual((await readPageJson(auditor, paper)).sample.drawn, sample.drawn)
  t.deepEqual((await draw({population: 'workbook'})).json().sample, sample)
})

test('a program is asked about a file of another year, and the sample is drawn only with its answer', async (t) => {
  const {auditor, engagementId} = await setUpWorkingPaperOffice(t)
  const papers = `/audit/engagements/${engagementId}/papers`
  const paper = await postAndAssertAccepted(t, auditor, papers, {...workingPaperInput, reference: 'A-1'})
  const program = await createApiClient(auditor.client)
  const file = buildCsv('ทะเบียนคุมฎีกา ประจำปีงบประมาณ พ.ศ. 2560', 'ลำดับ,เลขที่ฎีกา', ...rows)
  const fields = {column: 'เลขที่ฎีกา', size: '4'}
  const asked = await program.upload(`${paper}/sample`, fields, file)
  t.deepEqual([asked.status, (await readPageJson(auditor, paper)).sample], [409, null], asked.text)
  const drawn = await program.upload(`${paper}/sample`, {...fields, answers: JSON.stringify(answerAll(asked))}, file)
  t.like(drawn.json(), {sample: {count: 12, size: 4}}, drawn.text)
})
