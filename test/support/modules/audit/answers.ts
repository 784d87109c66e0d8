import type {ExecutionContext} from 'ava'
import {newId} from '#lib'
import type {TestPersonWithClient} from './audit-office.ts'
import {extractFormErrors, postAndAssertAccepted, readPageJson} from './audit-plans.ts'
import {findingInput, writeFixtureInTransaction} from './findings.ts'
import {findingResponseInput, setUpAuditedAgency} from './follow-up.ts'

export const disagreeingResponse = findingResponseInput({
  stance: 'disagree',
  reasons: 'ใบสำคัญมีครบ\nเก็บไว้ที่อำเภอ',
  ...{action: '', owner: '', actionDueOn: ''},
})

export const buildTextUpload = (name: string) => ({field: 'files', name, bytes: Buffer.from(`เนื้อหาของ ${name}`)})

/**
 * Sets up an audit engagement in which only the handling of findings can still block the report's submission. The
 * audited agency has until 10 February to respond to findings.
 */
export async function setUpFindingResponses(t: ExecutionContext) {
  const office = await setUpAuditedAgency(t, {fieldworkEndedOn: '2026-12-30', conclusion: 'ควรปรับปรุง'})
  const {deps, engagementId, address: path, agency, auditor, chief, head, rowOf} = office
  const objective = {engagementId, position: 1, objective: 'เบิกจ่ายถูกต้อง', conclusion: 'ส่วนใหญ่ถูกต้อง', version: 1}
  await writeFixtureInTransaction(deps, (db) =>
    db
      .insertInto('engagementObjective')
      .values({id: newId(), ...objective})
      .execute(),
  )
  const report = `${path}/report`
  // This is the proposed summary, so it follows the findings that a test adds.
  await postAndAssertAccepted(t, auditor, `${report}/edit`, {summary: 'ไม่มีข้อตรวจพบ', rating: '', version: '0'})
  const version = async (id: string) => String((await rowOf(id)).version)
  return {
    ...office,
    report,
    version,
    /**
     * Issues findings with these titles together.
     * @returns Their ids.
     */
    async several(...titles: string[]) {
      const ids = []
      for (const title of titles.slice(0, -1)) ids.push((await office.add({title})).split('/').at(-1) ?? '')
      return [...ids, await office.issued({title: titles.at(-1) ?? ''})]
    },
    /** Submits and confirms the response to a finding in one step, as the agency's head. */
    async answers(id: string, input = findingResponseInput(), ...files: string[]) {
      const fields = {...input, confirm: 'yes'}
      const sent = await head.client.upload(`/audits/findings/${id}/response`, fields, files.map(buildTextUpload))
      t.is(sent.status, 303, extractFormErrors(sent.text))
    },
    async replies(id: string, reply = 'ตรวจที่อำเภอแล้วไม่พบใบสำคัญ') {
      const {action, form, hidden} = await readPageJson(auditor, `/audit/findings/${id}/reply`)
      await postAndAssertAccepted(t, auditor, action, {reply, answer: hidden[0].value, version: String(form.version)})
    },
    /**
     * Proposes an amendment to a finding.
     * @returns The path of the proposed version.
     */
    amends: async (id: string, more: Record<string, string> = {}, who: TestPersonWithClient = auditor) =>
      postAndAssertAccepted(t, who, `/audit/findings/${id}/editions/amendment`, {
        ...findingInput(agency, {title: (await rowOf(id)).title, conditionFound: 'เบิกจ่าย 9 รายการโดยไม่มีใบสำคัญ'}),
        ...{reason: 'พบใบสำคัญเพิ่ม 3 รายการ', answerDays: '15', version: await version(id), ...more},
      }),
    withdraws: async (id: string, who: TestPersonWithClient = auditor) =>
      postAndAssertAccepted(t, who, `/audit/findings/${id}/editions/withdrawal`, {
        reason: 'ได้รับยกเว้นแล้ว',
        version: await version(id),
      }),
    issues: (edition: string, who: TestPersonWithClient = chief) =>
      postAndAssertAccepted(t, who, `${edition}/issue`, {letter: 'มห 0017.6/9', version: '1'}),
    sendsUp: () => postAndAssertAccepted(t, chief, `${report}/proposal`, {route: 'governor', note: ''}),
    /** Returns the reasons why the report cannot be submitted yet. */
    blocks: async () => (await readPageJson(chief, report)).blocks.map(({text}: {text: string}) => text).join(' | '),
  }
}

/** Fetches a page and returns its text without tags. */
export const fetchPageText = async ({client}: Pick<TestPersonWithClient, 'client'>, path: string): Promise<string> =>
  (await client.get(path)).text.replace(/<[^>]+>/g, ' ').replace(/\s+/g, ' ')
