// Seeds the demo records that follow from audit findings: tort liability cases and one referral.
import type {Deps} from '#core'
import {engagements} from '#modules/audit/fieldwork/engagement/engagement.store.ts'
import {findings} from '#modules/audit/follow-up/finding/finding.store.ts'
import {addReferral} from '#modules/audit/follow-up/referral/referral.actions.ts'
import type {TortStepKind} from '#modules/audit/follow-up/tort/tables.ts'
import {recordTortStep} from '#modules/audit/follow-up/tort/tort.actions.ts'
import {buildTortStepFields} from '#modules/audit/follow-up/tort/tort.routes.ts'
import {findTortCaseByFinding, listTortSteps, listTortSummaries} from '#modules/audit/follow-up/tort/tort.store.ts'
import {addDays, type Day, formatBaht, formatDay} from '#thai'
import {parseFields} from '#web'
import {createBackdatedRunner} from '../acting.ts'
import {buildTextFileUpload} from './text-file.ts'
import {tortsText as text} from './texts/index.ts'

/**
 * One event in an example tort liability case: its type, its date in days after the audit finding was issued, and the
 * form values to record.
 */
type DemoTortStep = [kind: TortStepKind, after: number, form: Record<string, string>]

function buildTortSteps(amount: number, day: (after: number) => string): DemoTortStep[] {
  const liable = {amount: formatBaht(amount / 2), persons: text.liablePersons}
  return [
    ['reported', 6, {letter: 'มห 0017.6/701', amount: formatBaht(amount), occurredOn: day(-210)}],
    ['committee', 18, {letter: text.committeeOrder}],
    ['inquiry', 70, {letter: 'มห 0017.3/2260'}],
    ['ruling', 82, {letter: 'มห 0017.3/2391', outcome: 'liable', ...liable}],
    ['sent', 88, {letter: 'มห 0017.3/2455'}],
    ['opinion', 200, {letter: 'กค 0410.2/8812', outcome: 'liable', ...liable}],
    ['order', 210, {letter: text.paymentOrder, ...liable}],
    ['payment', 235, {letter: text.firstReceipt, amount: formatBaht(amount / 4), nextDueOn: day(420)}],
    ['payment', 415, {letter: text.secondReceipt, amount: formatBaht(amount / 4)}],
    ['closed', 420, {words: text.paidInFull}],
  ]
}

/**
 * Records the tort case steps that are due by `today` and not yet recorded. A case with large damage goes through the
 * full procedure. A case with small damage is closed as repaid, unless it is too recent.
 */
export async function seedTortCases(deps: Deps, today: Day): Promise<void> {
  await createBackdatedRunner(deps, today)('chief-auditor', async (tx) => {
    for (const tort of await listTortSummaries(tx.db, tx.ability, 'open', today)) {
      const finding = await findings.one(tx.db, tx.ability, tort.id)
      const issuedOn = finding?.issuedOn ?? today
      const day = (after: number) => formatDay(addDays(issuedOn, after), 'th', 'numeric')
      const madeGood: DemoTortStep[] = [['closed', 60, {words: text.madeGood}]]
      const damage = tort.damage ?? 0
      const story = damage >= 500_000_00 ? buildTortSteps(damage, day) : madeGood
      const recorded = tort.caseId ? await listTortSteps(tx.db, tort.caseId) : []
      for (const [kind, after, form] of story.slice(recorded.length)) {
        if (addDays(issuedOn, after) > today) break
        const version = (await findTortCaseByFinding(tx.db, tx.ability, tort.id))?.version ?? 0
        const input = parseFields(buildTortStepFields(kind), {...form, onDay: day(after)})
        const files = kind === 'committee' ? [buildTextFileUpload(text.committeeOrderFileName, form.letter ?? '')] : []
        await recordTortStep(tx, tort.id, kind, {...input, version}, {uploads: files, keys: deps.keys})
      }
    }
  })
}

/** For each demo audit that is in fieldwork, records the governor's approval to use an outside expert. */
export async function seedExpertReferral(deps: Deps): Promise<void> {
  await createBackdatedRunner(deps, deps.clock.today())('chief-auditor', async (tx) => {
    for (const {id} of await engagements.all(tx.db, tx.ability).where('state', '=', 'fieldwork').execute())
      await addReferral(tx, id, {
        kind: 'expert',
        particulars: text.expertParticulars,
        arisesOn: addDays(tx.today, 7),
        settledOn: tx.today,
        letter: 'มห 0017.6/131',
      })
  })
}
