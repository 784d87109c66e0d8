import {type Action, can, canSome, type Deps, type Translate} from '#core'
import {conflict, notFound} from '#lib'
import {stateBadge} from '#services/approvals'
import {showIssued} from '#services/documents'
import {offerSigners} from '#services/from-paper'
import {type History, historyModel, timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {formatDay} from '#thai'
import {
  type Ctx,
  correctionForm,
  correctionReason,
  fact,
  formGroup,
  listPage,
  loadById,
  loadEntry,
  type PageReader,
  type Panel,
  pageHead,
  panelsOf,
  queryOf,
  type Routes,
  readerOf,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {draftMenu, stateTones} from '../../approval.ts'
import {auditTabs} from '../../audit-tabs.ts'
import {recordCharterApproval} from '../../from-paper/approval.actions.ts'
import {checkPublication, fromPaperPage, publishedFields} from '../../from-paper/approval.fields.ts'
import {loadOwnUnit} from '../../load-own-unit.ts'
import {type ApprovalRef, approvalRefs, auditProposal, returnedNotice} from '../../paper-refs.ts'
import {recordNotes} from '../../signer-notes.ts'
import type {AuditCharterReviewTable, AuditCharterTable} from '../../tables.ts'
import {correctedYearField, suggestCountedYear} from '../../yearly-act.ts'
import {
  draftCharter,
  editCharter,
  proposeCharter,
  publishCharter,
  reviewCharter,
  reviewCorrection,
  reviewWithdrawal,
} from './audit-charter.actions.ts'
import {publicationFields, reviewFields, textFields} from './audit-charter.fields.ts'
import {charterApproval, charterSheet} from './audit-charter.paper.ts'
import {charterById, charters, reviewsOf, visibleCharters} from './audit-charter.store.ts'
import {charterMatter, charterPath, chartersPath, reviewRule} from './audit-charter.ts'

const nameOf = ({edition}: AuditCharterTable, t: Translate) => t('audit.charter.edition', {edition})

const badgeOf = ({state}: AuditCharterTable, t: Translate) => ({
  tone: stateTones[state],
  label: t(`audit.state.${state}`),
})

function chartersPage(rows: AuditCharterTable[], {ability, lang, t}: PageReader) {
  const title = t('audit.charter.one')
  const draft = rows.some(({state}) => state === 'draft' || state === 'proposed')
  return listPage(
    {
      title,
      lead: t('audit.charter.lead'),
      ...auditTabs('charter', ability, t),
      add: canSome(ability, 'draft', 'AuditCharter') && !draft ? `${chartersPath}/new` : null,
      addLabel: t('audit.charter.new.title'),
      empty: {why: t('audit.charter.none'), todo: t('audit.charter.noneTodo'), action: null},
    },
    'audit.charter.one',
    rows.map((row) => ({
      id: row.id,
      href: charterPath(row.id),
      name: nameOf(row, t),
      badge: badgeOf(row, t),
      approvedOn: row.approvedOn ? formatDay(row.approvedOn, lang, 'short') : null,
      publishedOn: row.publishedOn ? formatDay(row.publishedOn, lang, 'short') : null,
      reviewedOn: row.reviewedOn ? formatDay(row.reviewedOn, lang, 'short') : null,
    })),
    [
      {label: 'audit.state.title', of: ({badge}) => badge},
      {label: 'audit.approvedOn', of: ({approvedOn}) => approvedOn, as: 'nowrap'},
      {label: 'audit.publishedOn', of: ({publishedOn}) => publishedOn, as: 'nowrap'},
      {label: 'audit.charter.reviewedOn', of: ({reviewedOn}) => reviewedOn, as: 'nowrap'},
    ],
    t,
  )
}

type AuditCharterPageData = {
  row: AuditCharterTable
  reviews: AuditCharterReviewTable[]
  papers: ApprovalRef[]
  panels: Panel[]
  history: History
}

function charterPage({row, reviews, papers, panels, history}: AuditCharterPageData, {ability, lang, t}: PageReader) {
  const path = charterPath(row.id)
  const may = (action: Action<'AuditCharter'>) => can(ability, action, 'AuditCharter', row)
  const day = (value: string | null) => (value === null ? null : formatDay(value, lang, 'long'))
  const approved = row.state === 'approved'
  return {
    ...pageHead(nameOf(row, t), {label: t('audit.charter.one'), href: chartersPath}),
    badge: badgeOf(row, t),
    paragraphs: row.text.split(/\n{2,}/),
    facts: [
      fact(t('audit.approvedOn'), day(row.approvedOn)),
      fact(t('audit.approvedBy'), row.approvedBy ? t(`audit.approver.${row.approvedBy}`) : null),
      fact(t('audit.publishedOn'), day(row.publishedOn), {note: row.publishedLetter}),
      fact(t('audit.charter.reviewedOn'), day(row.reviewedOn)),
    ],
    edit: row.state === 'draft' && may('draft') ? `${path}/edit` : null,
    propose: row.state === 'draft' && may('propose') ? `${path}/proposal` : null,
    publish: approved && may('propose') ? `${path}/publication` : null,
    review: approved && may('propose') ? `${path}/review` : null,
    print: `${path}/print`,
    menu: row.state === 'draft' && may('draft') ? draftMenu(path, may('propose'), t) : [],
    reviews: reviews.map(({id, reviewedOn, fiscalYear, result, note, recordedByName}) => ({
      reviewedOn,
      result: t(`audit.charter.result.${result}`),
      note,
      by: recordedByName,
      fiscalYear,
      correction: may('propose') ? `${path}/reviews/${id}/edit` : null,
      mistake: may('propose') ? `${path}/reviews/${id}/mistake` : null,
    })),
    returned: returnedNotice(papers, row.state === 'draft', t),
    papers: papers.map((approvalRequest) => ({...approvalRequest, badge: stateBadge(approvalRequest.state, t)})),
    panels,
    ...historyModel(history),
  }
}

const one = `${chartersPath}/:id`

const group = {messages: 'audit.charter', keyOf: (name: string) => `audit.charter.${name}`}
const listCrumb = (t: Translate) => ({label: t('audit.charter.one'), href: chartersPath})

function requireDraft({state}: AuditCharterTable): void {
  if (state !== 'draft') throw conflict('audit.problem.notADraft')
}

export function charterRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: chartersPath, page: (ctx) => loadCharters(ctx, deps)})
  formGroup<string>(router, deps, {...group, above: (_, t) => [listCrumb(t)]})('new', {
    path: `${chartersPath}/new`,
    postTo: chartersPath,
    load: loadOwnUnit(deps, 'draft', 'AuditCharter'),
    fields: textFields,
    values: async (_, ctx) => (await visibleCharters(deps.db, ctx.state.caller.ability))[0],
    run: (tx, unitId, input) => draftCharter(tx, unitId, input),
    redirect: charterPath,
    flash: 'audit.said.drafted',
    created: true,
  })
  router.get(one, (ctx) => showCharter(ctx, deps))
  router.get(`${one}/print`, async (ctx) => {
    const {id, approvedOn} = await loadById(deps, charters, 'read')(ctx)
    const drafting = approvedOn === null
    const since = drafting ? await recordNotes(ctx, deps, 'AuditCharter', id) : []
    await showIssued(ctx, deps, charterSheet, id, {drafting, since})
  })
  const form = formGroup<AuditCharterTable>(router, deps, {
    ...group,
    load: loadById(deps, charters, 'propose'),
    above: (row, t) => [listCrumb(t), {label: nameOf(row, t), href: charterPath(row.id)}],
  })
  form('edit', {
    path: `${one}/edit`,
    postTo: one,
    load: loadById(deps, charters, 'draft'),
    fields: textFields,
    merges: true,
    values: (row) => row,
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => editCharter(tx, id, {...input, version}),
    flash: 'audit.said.edited',
  })
  form('publication', {
    path: `${one}/publication`,
    fields: publicationFields,
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => publishCharter(tx, id, {...input, version}),
    flash: 'audit.said.published',
  })
  form('review', {
    path: `${one}/review`,
    fields: reviewFields,
    suggest: ({unitId}, ctx) => suggestCountedYear(deps, {rule: reviewRule, ownerId: unitId}, queryOf(ctx)),
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => reviewCharter(tx, deps, id, {...input, version}),
    flash: 'audit.said.reviewed',
  })
  const proposable = loadById(deps, charters, 'propose')
  const loadReview = loadEntry(deps, proposable, reviewsOf, 'review')
  form('correctReview', {
    path: `${one}/reviews/:review/edit`,
    load: loadReview,
    ...correctionForm(deps, reviewCorrection),
    fields: {reviewedOn: reviewFields.reviewedOn, fiscalYear: correctedYearField, reason: correctionReason},
    wording: 'audit.yearlyAct.correction',
  })
  form('withdrawal', {
    path: `${one}/reviews/:review/mistake`,
    load: loadReview,
    ...withdrawalForm(deps, reviewWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}, t) => ({
      what: t('auditCorrection.dated', {what: t(`audit.charter.result.${entry.result}`), day: entry.reviewedOn}),
    }),
    async follows(db, {id}, t) {
      const day = (await charterById(db, id))?.reviewedOn
      return [{label: t('audit.charter.reviewedOn'), value: day ? t('auditCorrection.day', {day}) : null}]
    },
  })
  form('fromPaper', {
    path: `${one}/from-paper`,
    requireOpen: requireDraft,
    fields: publishedFields,
    widgets: offerSigners(deps, `${charterMatter}-approved`),
    version: (row) => row.version,
    page: fromPaperPage,
    check: checkPublication,
    run: (tx, {id}, input, {version}) => recordCharterApproval(tx, deps, id, {...input, version}),
    flash: 'auditPaper.approval.said',
  })
  form('proposal', {
    path: `${one}/proposal`,
    requireOpen: requireDraft,
    ...auditProposal<AuditCharterTable>(charterApproval, charterSheet.name, nameOf),
    view: 'audit/proposal',
    model: async ({id, state}, {page}, ctx) => ({
      ...(await page()),
      returned: returnedNotice(await approvalRefs(deps.db, 'AuditCharter', id), state === 'draft', translatorFor(ctx)),
      against: null,
      panels: await panelsOf(deps, ctx.state.caller, {subject: 'AuditCharter', id}, ctx.state.lang),
    }),
    run: (tx, {id}, input) => proposeCharter(tx, deps, id, input),
    flash: 'audit.said.proposed',
  })
}

async function loadCharters(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'AuditCharter')) throw notFound()
  const rows = await visibleCharters(deps.db, ability)
  return chartersPage(rows, readerOf(ctx, deps))
}

async function showCharter(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await loadById(deps, charters, 'read')(ctx)
  const inspects = can(caller.ability, 'inspect', 'AuditCharter', row)
  const data = {
    row,
    reviews: inspects ? await reviewsOf(deps.db, row.id) : [],
    papers: inspects ? await approvalRefs(deps.db, 'AuditCharter', row.id) : [],
    panels: inspects ? await panelsOf(deps, caller, {subject: 'AuditCharter', id: row.id}, lang) : [],
    history: await timelineFor(deps, caller, 'AuditCharter', row.id, lang),
  }
  show(ctx, deps, 'audit/charter/show', charterPage(data, readerOf(ctx, deps)))
}
