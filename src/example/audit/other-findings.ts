// Seeds the demo with findings by external auditors, such as the State Audit Office, and with the audit unit's library
// of audit procedures.
import type {Deps} from '#core'
import {listOpenAuditUnits} from '#modules/audit'
import {listAuditableAgencies} from '#modules/audit/agencies.ts'
import {addProcedureTemplate} from '#modules/audit/fieldwork/programme/procedure-template.actions.ts'
import {
  recordReplyToExternalAuditor,
  registerExternalFinding,
} from '#modules/audit/follow-up/finding/others/others.actions.ts'
import {listAuditableAreasSince} from '#modules/audit/follow-up/finding/others/others.store.ts'
import {loadSeverityLevels} from '#modules/audit/follow-up/finding/severity.ts'
import {addDays} from '#thai'
import {createBackdatedRunner} from '../acting.ts'
import {demoWorkProgrammes} from './engagement-kits.ts'
import {demoFindingCategories} from './engagement-story.ts'
import {buildTextFileUpload} from './text-file.ts'
import {otherFindingsText as text, universeText} from './texts/index.ts'

const externalFindings = [
  {
    agency: 'สำนักงานทรัพยากรธรรมชาติและสิ่งแวดล้อมจังหวัดมุกดาหาร',
    source: 'state-audit-office' as const,
    sourceLetter: 'ตผ 0056 มห/88',
    subject: universeText.areas.waste.name,
    replied: 'มห 0017.6/655',
    ago: 170,
    dueIn: 120,
    severity: 1,
    category: demoFindingCategories.projects,
    title: text.idleEquipment.title,
    conditionFound: text.idleEquipment.conditionFound,
    recommendation: text.idleEquipment.recommendation,
    damage: 1_160_000_00,
  },
  {
    agency: 'สำนักงานคลังจังหวัดมุกดาหาร',
    source: 'comptroller-general' as const,
    sourceLetter: 'กค 0409.2/5120',
    subject: null,
    replied: null,
    ago: 40,
    dueIn: 70,
    severity: 2,
    category: demoFindingCategories.finance,
    title: text.suspenseAccount.title,
    conditionFound: text.suspenseAccount.conditionFound,
    recommendation: text.suspenseAccount.recommendation,
    damage: null,
  },
]

export async function seedExternalFindings(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  await createBackdatedRunner(deps, today)('chief-auditor', async (tx) => {
    const [unit] = await listOpenAuditUnits(tx.db)
    const known = new Map((await listAuditableAgencies(tx.db)).map(({id, name}) => [name, id]))
    const severities = await loadSeverityLevels(tx.db, today)
    const subjects = await listAuditableAreasSince(tx.db, tx.ability, 0)
    for (const {agency, subject, replied, ago, dueIn, severity, ...texts} of externalFindings) {
      const scan = buildTextFileUpload(text.letterFileName, `${texts.sourceLetter}\n${texts.conditionFound}`)
      const id = await registerExternalFinding(
        tx,
        unit?.id ?? '',
        {
          auditableId: subjects.find(({name}) => name === subject)?.id ?? null,
          receivedOn: addDays(today, 3 - ago),
          replyDueOn: addDays(today, (replied ? 60 : 35) - ago),
          ...texts,
          agencyId: known.get(agency) ?? '',
          issuedOn: addDays(today, -ago),
          dueOn: addDays(today, dueIn - ago),
          severity: severities[severity] ?? '',
          criteria: null,
          cause: null,
          effect: null,
          owner: null,
          toReturn: null,
        },
        [scan],
      )
      if (replied === null) continue
      const sent = {letter: replied, sentOn: addDays(today, 55 - ago), nextDueOn: addDays(today, 10)}
      await recordReplyToExternalAuditor(tx, deps, id, {...sent, words: text.reply, also: [], version: 1}, [])
    }
  })
}

/**
 * Fills the audit unit's procedure library.
 * @param day the date on which the unit started its library
 */
export const seedProcedureLibrary = (deps: Deps, day: string): Promise<void> =>
  createBackdatedRunner(deps, day)('auditor', async (tx) => {
    const [unit] = await listOpenAuditUnits(tx.db)
    for (const {procedures} of Object.values(demoWorkProgrammes))
      for (const {subject, purpose, what, sample} of procedures)
        await addProcedureTemplate(tx, unit?.id ?? '', {subject, purpose, what, population: null, sample})
  })
