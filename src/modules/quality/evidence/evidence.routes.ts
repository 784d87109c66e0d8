import {can, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {requireOwnAuditUnit} from '#modules/audit'
import {buildUploadSuccessMessage} from '#services/files'
import {type Ctx, field, formGroup, type Routes, withdrawalForm} from '#web'
import {buildFieldError} from '#web/fields'
import {qualityPath} from '../quality-tabs.ts'
import {conformanceCheckNamesByStandard, conformanceChecksStandardsEdition} from '../readiness/collectors.ts'
import {requiredEvidenceText} from '../readiness/readiness.page.ts'
import {requireStandardsEdition, standardPath} from '../standard/standard.ts'
import {addEvidence, evidenceFields, evidenceWithdrawal} from './evidence.actions.ts'
import {standardEvidence} from './evidence.store.ts'
import {evidenceSubject, evidenceWithdrawalPath, newEvidencePath} from './evidence.ts'

export function evidenceRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<{standard: string}>(router, deps, {
    messages: 'readiness',
    above: (_, t) => [{label: t('quality.nav'), href: qualityPath}],
    back: ({standard}) => standardPath(standard),
  })
  form('new', {
    path: newEvidencePath(':code'),
    load: (ctx: Ctx) => loadStandard(ctx, deps),
    fields: {
      ...evidenceFields,
      files: field.files({label: 'readiness.evidence.files', accept: buildAcceptAttribute()}),
    },
    values: () => ({conforms: 'yes', fromDay: deps.clock.today()}),
    // The page title includes the standard's name, because its code alone does not tell the user what the evidence must
    // prove.
    page: ({standard: code, name}, t) => ({
      title: t('readiness.evidence.new', {code, name}),
      lead: conformanceCheckNamesByStandard[code] ? t('readiness.evidence.lead') : requiredEvidenceText(code, t),
      verb: t('readiness.addEvidence'),
    }),
    check: ({fromDay, toDay}) =>
      fromDay && toDay && toDay < fromDay ? [buildFieldError('toDay', 'audit.problem.endsBeforeItBegins')] : [],
    run: (tx, {unitId, standard}, {files, ...input}) =>
      addEvidence(tx, {unitId, edition: conformanceChecksStandardsEdition, standard}, input, files),
    flash: (attached) => buildUploadSuccessMessage('readiness.said.added', attached),
    created: true,
  })
  form('withdrawal', {
    path: evidenceWithdrawalPath(':id'),
    load: (ctx: Ctx) => standardEvidence.require(deps.db, ctx.state.caller.ability, String(ctx.params.id), 'add'),
    ...withdrawalForm(deps, evidenceWithdrawal),
    fields: {
      reason: field.textarea(1000, {label: 'readiness.evidence.reason'}),
      withdrawnOn: field.actDay({help: 'assessment.help.emptyIsToday', optional: true}),
    },
    page: ({standard: code}, t) => ({
      title: t('readiness.evidence.withdrawTitle', {code}),
      lead: t('readiness.evidence.withdrawLead'),
      verb: t('readiness.evidence.withdraw'),
    }),
    flash: 'readiness.said.withdrawn',
  })
}

/**
 * Loads the standard named in the URL. Evidence is always stored under the standard codes of `conformanceChecksStandardsEdition`.
 * Other editions find the evidence by mapping their codes to that edition.
 */
async function loadStandard(ctx: Ctx, deps: Deps) {
  const standard = requireStandardsEdition(conformanceChecksStandardsEdition).standards.find(
    ({code}) => code === ctx.params.code,
  )
  const {ability} = ctx.state.caller
  const unit = await requireOwnAuditUnit(deps.db, ability, 'read', evidenceSubject)
  if (!standard) throw notFound()
  if (!can(ability, 'add', evidenceSubject, {unitId: unit.id})) throw forbidden()
  return {standard: standard.code, name: standard[ctx.state.lang], unitId: unit.id}
}
