import {type Ability, can, type Deps, type Reader, type Translate, type Tx} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {field, formGroup, type Routes, translatorFor} from '#web'
import {
  type DiscardDraftInput,
  discardAnnualReportDraft,
  discardCharterDraft,
  discardLongTermDraft,
  discardPlanDraft,
} from './draft-discard.actions.ts'
import {annualReports} from './follow-up/annual-report/annual-report.store.ts'
import {annualReportsPath} from './follow-up/annual-report/annual-report.ts'
import {charters} from './planning/charter/audit-charter.store.ts'
import {chartersPath} from './planning/charter/audit-charter.ts'
import {formatLongTermPlanName} from './planning/long-term-plan/long-term-audit-plan.page.ts'
import {longTermPlans} from './planning/long-term-plan/long-term-audit-plan.store.ts'
import {longTermPlansPath} from './planning/long-term-plan/long-term-audit-plan.ts'
import {formatAnnualPlanName} from './planning/plan/annual-audit-plan.page.ts'
import {annualAuditPlans, listAnnualPlanEditions} from './planning/plan/annual-audit-plan.store.ts'
import {planPath, plansPath} from './planning/plan/annual-audit-plan.ts'

type Draft = {name: string; state: string; version: number}

type DraftKind = {
  list: string
  label: string
  /**
   * Loads the draft. Returns undefined if the record does not exist or is hidden from the user.
   * @throws Refusal forbidden
   */
  find(db: Reader, ability: Ability, id: string, t: Translate): Promise<Draft | undefined>
  /**
   * Discards the draft.
   * @returns the path to redirect to
   */
  discard(tx: Tx, id: string, input: DiscardDraftInput): Promise<string>
}

const draftKinds: DraftKind[] = [
  {
    list: plansPath,
    label: 'audit.nav',
    async find(db, ability, id, t) {
      const plan = await annualAuditPlans.one(db, ability, id)
      if (!plan) return undefined
      if (!can(ability, 'draft', 'AnnualAuditPlan', plan)) throw forbidden()
      const [edition] = await listAnnualPlanEditions(db, [id])
      if (!edition) return undefined
      const year = formatAnnualPlanName(plan.fiscalYear, t)
      const {number} = edition
      return {...edition, name: number > 1 ? `${year} ${t('audit.plan.editionNumber', {number})}` : year}
    },
    discard: async (tx, id, input) => ((await discardPlanDraft(tx, id, input)) ? plansPath : planPath(id)),
  },
  {
    list: longTermPlansPath,
    label: 'audit.longTerm.one',
    async find(db, ability, id, t) {
      const row = await longTermPlans.one(db, ability, id)
      if (row && !can(ability, 'draft', 'LongTermAuditPlan', row)) throw forbidden()
      return (
        row && {
          ...row,
          name: `${formatLongTermPlanName(row, t)} ${t('audit.longTerm.edition', {edition: row.edition})}`,
        }
      )
    },
    discard: (tx, id, input) => discardLongTermDraft(tx, id, input).then(() => longTermPlansPath),
  },
  {
    list: chartersPath,
    label: 'audit.charter.one',
    async find(db, ability, id, t) {
      const row = await charters.one(db, ability, id)
      if (row && !can(ability, 'draft', 'AuditCharter', row)) throw forbidden()
      return row && {...row, name: t('audit.charter.edition', {edition: row.edition})}
    },
    discard: (tx, id, input) => discardCharterDraft(tx, id, input).then(() => chartersPath),
  },
  {
    list: annualReportsPath,
    label: 'annualReport.many',
    async find(db, ability, id, t) {
      const row = await annualReports.one(db, ability, id)
      if (row && !can(ability, 'draft', 'AnnualAuditReport', row)) throw forbidden()
      return row && {...row, name: t('annualReport.ofYear', {year: row.fiscalYear})}
    },
    discard: (tx, id, input) => discardAnnualReportDraft(tx, id, input).then(() => annualReportsPath),
  },
]

/** Lets people discard drafts of plans, charters and annual reports, with a reason. */
export function draftDiscardRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'audit', keyOf: (name) => `audit.${name}`})
  for (const {list, label, find, discard} of draftKinds)
    form('discard', {
      path: `${list}/:id/removal`,
      // Do not throw here if the draft is missing, because a double submission finds it already deleted. `page` and
      // `run` check for the draft themselves.
      load: (ctx) => find(deps.db, ctx.state.caller.ability, String(ctx.params.id), translatorFor(ctx)),
      requireOpen(draft) {
        if (draft && draft.state !== 'draft') throw conflict('audit.problem.notADraft')
      },
      fields: {reason: field.textarea(2000, {label: 'audit.discard.reason'})},
      version: (draft) => draft?.version,
      lead: (draft) => ({name: draft?.name ?? ''}),
      page(draft, t, {params}) {
        if (!draft) throw notFound()
        const back = `${list}/${params.id}`
        return {
          above: [
            {label: t(label), href: list},
            {label: draft.name, href: back},
          ],
          back,
          grave: true,
        }
      },
      run: (tx, _, {reason}, {version, param}) => discard(tx, param('id'), {reason, version}),
      redirect: (location) => location,
      flash: 'audit.said.draftDiscarded',
    })
}
