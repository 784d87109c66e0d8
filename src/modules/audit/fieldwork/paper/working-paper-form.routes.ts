// The forms that create, edit, sign, review and delete a working paper, and the forms for its evidence.

import {can, type Deps, type Translate} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {fileById, sendFile} from '#services/files'
import {
  type Ctx,
  correctionReason,
  type FormState,
  field,
  formGroup,
  type Input,
  type Routes,
  translatorFor,
  withdrawalButton,
} from '#web'
import {buildFieldError, optionalCheckboxValuesSchema} from '#web/fields'
import {findAvailableReviewMethod} from '../programme/review-method.ts'
import {
  addEvidence,
  attachAgencyFilesAsEvidence,
  removeEvidence,
  replaceEvidence,
  reuseEvidence,
} from './evidence.actions.ts'
import {listAgencySentFiles, listEvidenceByHash, listReusableEvidence} from './evidence.store.ts'
import {formatEvidenceOrigin, maxAgencyEvidenceFiles} from './evidence-sent.ts'
import {workingPaperListCrumbs} from './paper-index.page.ts'
import {loadWorkingPaperReviewParams} from './paper-review.ts'
import {createWorkingPaperFormGroup, workingPaperRoute, workingPapersRoute} from './paper-route.ts'
import {
  attachAndSignFields,
  attachEvidenceAndSign,
  reviewWorkingPaper,
  signWorkingPaper,
} from './paper-sign-off.actions.ts'
import {
  assertCanEditWorkingPapers,
  loadEngagementForWorkingPapers,
  loadEngagementHeaderWithAccess,
  loadWorkingPaper,
  loadWorkingPaperWithEngagement,
  type WorkingPaperEditAccess,
} from './read-paper.ts'
import {addAddendum, createWorkingPaper, editWorkingPaper, workingPaperWithdrawal} from './working-paper.actions.ts'
import {selfReviewChecklistField, workingPaperFields} from './working-paper.fields.ts'
import {
  lastWorkingPaperReference,
  listProcedureOptions,
  listWorkingPaperEvidence,
  type WorkingPaperRow,
} from './working-paper.store.ts'
import {
  missingWorkingPaperParts,
  nextWorkingPaperReference,
  proposeTextsFromProcedure,
  workingPaperPath,
  workingPapersPath,
  workingPaperTextFields,
} from './working-paper.ts'

const fields = {...workingPaperFields, ...attachAndSignFields}

export function workingPaperFormRoutes(router: Routes, deps: Deps): void {
  const paperForm = {
    requireOpen: assertCanEditWorkingPapers,
    fields,
    async check(input: Partial<Input<typeof fields>>, {paper}: WorkingPaperEditAccess & {paper?: WorkingPaperRow}) {
      if (!input.sign) return []
      const evidence = [...(input.files ?? []), ...(paper ? await listWorkingPaperEvidence(deps.db, paper.id) : [])]
      return missingWorkingPaperParts(input, evidence.length > 0).map((part) => buildFieldError(part, 'form.required'))
    },
    async widgets({engagement}: WorkingPaperEditAccess) {
      const procedures = await listProcedureOptions(deps.db, engagement.id)
      return {
        procedureId: {options: procedures.map(({id, position, what}) => ({value: id, label: `${position}. ${what}`}))},
      }
    },
    view: 'audit/paper/edit',
  }
  const fileForm = formGroup(router, deps, {
    messages: 'paper',
    flashOf: (name) => `paper.said.${name}`,
    load: (ctx) => loadEngagementForWorkingPapers(ctx, deps),
    above: ({engagement}, t) => workingPaperListCrumbs(engagement, t),
    back: ({engagement}) => workingPapersPath(engagement.id),
  })
  fileForm('opened', {
    path: `${workingPapersRoute}/new`,
    postTo: workingPapersRoute,
    ...paperForm,
    async values({engagement}, ctx) {
      const from = (await listProcedureOptions(deps.db, engagement.id)).find(({id}) => id === ctx.query.procedure)
      const reference = nextWorkingPaperReference(await lastWorkingPaperReference(deps.db, engagement.id))
      return {reference, procedureId: from?.id, ...(from && proposeTextsFromProcedure(from))}
    },
    // The Today page links directly to this form, so the form names its engagement.
    page: ({engagement}, t) => ({
      title: t('paper.new'),
      lead: `${engagement.title} · ${t('paper.newLead')}`,
      verb: t('paper.create'),
    }),
    model: async (_, {page}) => ({...(await page()), theirs: []}),
    async run(tx, {engagement}, {files, sign, ...input}, {version}) {
      const id = await createWorkingPaper(tx, engagement.id, {...input, version})
      await attachEvidenceAndSign(tx, engagement.id, id, {files, sign})
      return {id, sign}
    },
    flash: ({sign}) => (sign ? 'paper.said.signed' : 'paper.said.opened'),
    redirect: ({id}, {engagement}) => workingPaperPath({engagementId: engagement.id, id}),
    created: true,
  })
  fileForm('removed', {
    postTo: `${workingPaperRoute}/removal`,
    ...withdrawalButton(deps, workingPaperWithdrawal, 'paperId'),
  })

  const form = createWorkingPaperFormGroup(router, deps)
  form('saved', {
    path: `${workingPaperRoute}/edit`,
    ...paperForm,
    values: ({paper}) => paper,
    version: ({paper}) => paper.version,
    page({paper}, t, ctx) {
      const draftLead = paper.preparerId === ctx.state.caller.actor.accountId ? 'paper.editLead' : 'paper.editOthers'
      return {
        title: t('paper.editTitle', {reference: paper.reference}),
        lead: t(paper.state === 'draft' ? draftLead : 'paper.editSigned'),
        verb: t('paper.save'),
      }
    },
    model: async ({paper}, {page, state}, ctx) => ({
      ...(await page()),
      theirs: listConflictingTexts(paper, state, translatorFor(ctx)),
    }),
    async run(tx, {engagement, paper}, {files, sign, ...input}, {version}) {
      await editWorkingPaper(tx, engagement.id, paper.id, {...input, version})
      await attachEvidenceAndSign(tx, engagement.id, paper.id, {files, sign})
      return sign
    },
    flash: (isSigned) => (isSigned ? 'paper.said.signed' : 'paper.said.saved'),
  })
  form('addendum', {
    path: `${workingPaperRoute}/addendum`,
    async load(ctx) {
      const file = await loadWorkingPaperWithEngagement(ctx, deps)
      if (!can(ctx.state.caller.ability, 'lead', 'Engagement', file.engagement)) throw forbidden()
      return file
    },
    fields: {text: field.prose(4000, {label: 'auditCorrection.addendum.text'}), reason: correctionReason},
    version: ({paper}) => paper.version,
    page: (_, t) => ({
      title: t('auditCorrection.addendum.title'),
      lead: t('auditCorrection.addendum.lead'),
      verb: t('auditCorrection.addendum.submit'),
    }),
    run: (tx, {engagement, paper}, input, {version}) => addAddendum(tx, engagement.id, paper.id, {...input, version}),
    flash: 'auditCorrection.addendum.said',
  })
  form('signed', {
    postTo: `${workingPaperRoute}/signature`,
    run: (tx, {engagement, paper}, _, {version}) => signWorkingPaper(tx, engagement.id, paper.id, {version}),
  })
  form('reviewed', {
    path: `${workingPaperRoute}/review`,
    async load(ctx) {
      const {ability, actor} = ctx.state.caller
      const file = await loadWorkingPaperWithEngagement(ctx, deps)
      if (!can(ability, 'review', 'Engagement', file.engagement)) throw forbidden()
      const params = await loadWorkingPaperReviewParams(deps.db, file.engagement, file.paper, deps.clock.today())
      return {...file, reviewWay: findAvailableReviewMethod(params, actor.accountId)}
    },
    fields: {
      checklist: selfReviewChecklistField,
      note: field.textarea(2000, {label: 'paper.review.note', optional: true, rows: 3}),
    },
    widgets: ({reviewWay}) => (reviewWay === 'second-look' ? {} : {checklist: null}),
    version: ({paper}) => paper.version,
    page({paper, reviewWay}, t) {
      if (paper.state === 'draft') throw conflict('paper.problem.notSigned')
      if (reviewWay === null) throw forbidden('paper.problem.noWay')
      return {
        title: t(`paper.review.${reviewWay}`),
        lead: t(`paper.review.lead.${reviewWay}`),
        verb: t('paper.review.sign'),
      }
    },
    run: (tx, {engagement, paper}, input, {version}) =>
      reviewWorkingPaper(tx, engagement.id, paper.id, {...input, version}),
  })
}

/**
 * After an edit conflict, lists the text that the other user saved, for each field where it differs from the submitted
 * text.
 */
function listConflictingTexts(paper: WorkingPaperRow, {refused, values, merge}: FormState, t: Translate) {
  if (refused?.key !== 'refusal.changed') return []
  const typed = (name: string) => String(values?.[name] ?? '').replaceAll('\r\n', '\n')
  return (['reference', 'title', ...workingPaperTextFields] as const)
    .filter((name) => (merge ? merge.conflicts.includes(name) : (paper[name] ?? '') !== typed(name).trim()))
    .map((name) => ({
      label: t(name === 'title' ? 'paper.titleField' : `paper.${name}`),
      text: paper[name],
      href: `#f-${name}`,
    }))
}

const evidenceRoute = `${workingPaperRoute}/evidence/:evidenceId`

const file = field.file({label: 'paper.evidence.file', help: 'paper.evidence.fileHelp', accept: buildAcceptAttribute()})

const formatReferences = (papers: {reference: string}[]) => papers.map(({reference}) => reference).join(', ')

/** Routes that attach, replace, remove and download a working paper's evidence. */
export function evidenceRoutes(router: Routes, deps: Deps): void {
  const form = createWorkingPaperFormGroup(router, deps)
  form('attached', {
    path: `${workingPaperRoute}/evidence/new`,
    postTo: `${workingPaperRoute}/evidence`,
    requireOpen: assertCanEditWorkingPapers,
    fields: {file},
    page: (_, t) => ({
      title: t('paper.evidence.add'),
      lead: t('paper.evidence.addLead'),
      verb: t('paper.evidence.attach'),
    }),
    run: (tx, {engagement, paper}, input) => addEvidence(tx, engagement.id, paper.id, input.file),
  })
  form('attached', {
    path: `${workingPaperRoute}/evidence/sent`,
    requireOpen: assertCanEditWorkingPapers,
    fields: {
      reused: field.custom({kind: 'checkboxes', label: 'answer.evidence.reused'}, optionalCheckboxValuesSchema()),
      sent: field.custom({kind: 'checkboxes', label: 'answer.evidence.choose'}, optionalCheckboxValuesSchema()),
    },
    async widgets({engagement, paper}, t, ctx, {values}) {
      const sent = (await listAgencySentFiles(deps.db, engagement, {most: maxAgencyEvidenceFiles})).map((each) => ({
        value: each.id,
        label: each.name,
        help: formatEvidenceOrigin(each, engagement.id, ctx.state.lang),
      }))
      const byContent = Map.groupBy(await listReusableEvidence(deps.db, paper), ({sha256}) => sha256)
      const reused = [...byContent.values()].map((same) => ({
        value: same[0]!.id,
        label: same[0]!.name,
        help: t('answer.evidence.inPapers', {references: formatReferences(same)}),
      }))
      // A list without files is left out, unless it was ticked on an outdated page and has an error to show.
      return {
        reused: reused.length > 0 || values?.reused ? {options: reused} : null,
        sent: sent.length > 0 || values?.sent ? {options: sent} : null,
      }
    },
    page: (_, t) => ({title: t('answer.evidence.title'), lead: '', verb: t('answer.evidence.submit')}),
    view: 'audit/paper/sent',
    async model(_, shown, ctx) {
      const t = translatorFor(ctx)
      const page = await shown.page()
      const count = page.form.fields.sent?.options.length ?? 0
      const action = {label: t('answer.evidence.back'), href: page.back}
      return {
        ...page,
        lead: t(count < maxAgencyEvidenceFiles ? 'answer.evidence.lead' : 'answer.evidence.leadMost', {
          count: maxAgencyEvidenceFiles,
        }),
        empty:
          count === 0 && !page.form.fields.reused && shown.state.values === null
            ? {why: t('answer.evidence.none'), todo: null, action}
            : null,
      }
    },
    check: ({reused = [], sent = []}) =>
      reused.length + sent.length > 0 ? [] : [buildFieldError('', 'answer.evidence.noneTicked')],
    async run(tx, {engagement, paper}, {reused, sent}) {
      if (sent.length > 0) await attachAgencyFilesAsEvidence(tx, engagement.id, paper.id, sent)
      if (reused.length > 0) await reuseEvidence(tx, engagement.id, paper.id, reused)
    },
  })
  router.get(`${evidenceRoute}/file`, (ctx) => download(ctx, deps))
  form('replaced', {
    path: `${evidenceRoute}/replacement`,
    async load(ctx) {
      const found = await loadWorkingPaperWithEngagement(ctx, deps)
      const old = (await listWorkingPaperEvidence(deps.db, found.paper.id)).find(({id}) => id === ctx.params.evidenceId)
      if (!old) throw notFound()
      const same = await listEvidenceByHash(deps.db, old.engagementId, old.sha256)
      return {...found, old, others: same.filter(({id, replacedById}) => id !== old.id && replacedById === null)}
    },
    requireOpen: assertCanEditWorkingPapers,
    fields: {file},
    page: ({old, others}, t) => ({
      title: t('paper.evidence.replace'),
      lead: t(others.length > 0 ? 'paper.evidence.replaceSharedLead' : 'paper.evidence.replaceLead', {
        name: old.name,
        references: formatReferences(others),
      }),
      verb: t('paper.evidence.replace'),
    }),
    run: (tx, {engagement, paper, old}, input) => replaceEvidence(tx, engagement.id, paper.id, old.id, input.file),
  })
  form('evidenceRemoved', {
    postTo: `${evidenceRoute}/removal`,
    run: (tx, {engagement, paper}, _, {param}) => removeEvidence(tx, engagement.id, paper.id, param('evidenceId')),
  })
}

/**
 * Sends an evidence file. Anyone who may read the working paper, including a peer reviewer, may download it, even if
 * the file is attached to another record.
 */
async function download(ctx: Ctx, deps: Deps): Promise<void> {
  const paper = await loadWorkingPaper(ctx, deps, (await loadEngagementHeaderWithAccess(ctx, deps)).engagement.id)
  const row = (await listWorkingPaperEvidence(deps.db, paper.id)).find(({id}) => id === ctx.params.evidenceId)
  const stored = row && (await fileById(deps.db, row.fileId))
  if (!stored) throw notFound()
  await sendFile(ctx, deps, stored, true)
}
