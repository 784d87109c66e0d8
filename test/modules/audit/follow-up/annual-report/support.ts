import type {ExecutionContext} from 'ava'
import {newId} from '#lib'
import type {FindingTable} from '#modules/audit/follow-up/finding/tables.ts'
import {postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {setUpEngagementReadyForReport} from '../../../../support/modules/audit/reports.ts'

export const neededTexts = {
  significantRisks: 'การเบิกจ่ายล่าช้า',
  fraudRisk: 'การแบ่งซื้อ',
  complaintSystem: 'รับเรื่องผ่านศูนย์ดำรงธรรม',
  financialControl: 'ควบคุมเงินยืมยังไม่ทั่วถึง',
  lawsuits: 'ไม่มี',
}

/** Sets up a draft report for 2570. The year has one finding of high severity, with 12,500.50 baht to return. */
export async function setUpAnnualReport(t: ExecutionContext) {
  const office = await setUpEngagementReadyForReport(t)
  const {deps, chief} = office
  const first = await office.rowOf(office.finding)
  const create = (year: number) => postAndAssertAccepted(t, chief, '/audit/annual-reports', {year: String(year)})
  const annual = await create(2570)

  /** Sends the edit form as a browser would, with the texts that it shows. */
  async function edit(changes: Record<string, string> = {}, path = annual) {
    const {form} = await readPageJson(chief, `${path}/edit`)
    const shown = form.list.flatMap(
      ({name, value, proposal}: {name: string; value: string; proposal?: {basis: string}}) => [
        [name, value],
        ...(proposal ? [[`basis:${name}`, proposal.basis]] : []),
      ],
    )
    await postAndAssertAccepted(t, chief, `${path}/edit`, {
      ...Object.fromEntries(shown),
      version: String(form.version),
      ...changes,
    })
  }

  return {
    ...office,
    annual,
    create,
    edit,
    submit: (path = annual, more = {}) =>
      postAndAssertAccepted(t, chief, `${path}/proposal`, {route: 'governor', ...more}),
    textOf: async (part: string, path = annual): Promise<string | null | undefined> =>
      (await readPageJson(chief, path)).parts.find(({id}: {id: string}) => id === part)?.text,
    /** Adds an issued finding to the engagement. It has no money unless `own` gives it some. */
    insertFinding: (own: Partial<FindingTable>) =>
      writeFixtureInTransaction(deps, (db) =>
        db
          .insertInto('finding')
          .values({...first, id: newId(), wronglyPaid: null, toReturn: null, ...own})
          .execute(),
      ),
    changeFinding: (changes: Partial<FindingTable>) =>
      writeFixtureInTransaction(deps, (db) =>
        db.updateTable('finding').set(changes).where('id', '=', first.id).execute(),
      ),
    /** Removes what releases before the comparison did not store from a submitted report. */
    async ageReport() {
      const {byCategory, comparison, ...figures} = (await readPageJson(chief, annual)).figures
      await writeFixtureInTransaction(deps, async (db) => {
        await db
          .updateTable('annualAuditReport')
          .set({figures: JSON.stringify(figures), mainFindings: null})
          .where('fiscalYear', '=', 2570)
          .execute()
        await db.deleteFrom('textBasis').execute()
      })
    },
  }
}
