import {type Action, can, type Deps, type Translate} from '#core'
import {conflict, forbidden, idPattern, notFound, orNotFound, Refusal} from '#lib'
import {requestDocumentName} from '#services/approvals'
import {buildDraftLinksNotice, showIssuedDocument, signedDocumentPart, signedOriginalFields} from '#services/documents'
import {readSetting} from '#services/settings'
import {optionalSignerField} from '#services/signatures'
import {
  type Ctx,
  correctionReason,
  field,
  formGroup,
  getPageViewerContext,
  parseQueryParams,
  type Routes,
  translatorFor,
} from '#web'
import {engagementById} from '../../../fieldwork/engagement/engagement.store.ts'
import {loadChiefAuditorSigning} from '../../../letter-signing.ts'
import {buildAuditApprovalRequestForm, listApprovalRequestSummaries} from '../../../paper-refs.ts'
import {buildOfficeDefinedOptions} from '../finding.fields.ts'
import {findingSubpageCrumbs} from '../finding.page.ts'
import {findInspectableFinding} from '../finding.store.ts'
import {findingPath} from '../finding.ts'
import {createFindingFormGroup, hideReasonUnlessCorrecting, loadFinding} from '../finding-forms.ts'
import {repeatFindingWidget} from '../repeat.store.ts'
import {loadSeverityLevels} from '../severity.ts'
import type {FindingEditionTable} from '../tables.ts'
import * as act from './edition.actions.ts'
import {amendmentFields, editionReasonField} from './edition.fields.ts'
import {findingEditionLetter} from './edition.letter.ts'
import {findingEditionPage, formatFindingEditionName} from './edition.page.ts'
import {findingEditionApproval} from './edition.paper.ts'
import {loadEditionReviewParams} from './edition.review.ts'
import {findingEditionById, listFindingEditions} from './edition.store.ts'
import {
  findAmendmentBlocker,
  findingChangeNeedsGovernorApproval,
  findingEditionApprovalKey,
  findingEditionPath,
  findingEditionSubject,
  isEditionInForce,
  isEditionPending,
  isEditionProposed,
  parseFindingEditionContent,
} from './edition.ts'

const editionRoute = findingEditionPath(':id')

type FindingWithEngagement = Awaited<ReturnType<typeof findingToRevise>>
type LoadedEdition = Awaited<ReturnType<typeof loadEdition>>

/** Routes for amending and withdrawing a finding that has been issued to the agency. */
export function findingEditionRoutes(router: Routes, deps: Deps): void {
  newEditionRoutes(router, deps)
  const form = formGroup(router, deps, {
    messages: 'edition',
    keyOf: (name) => `edition.${name}`,
    load: (ctx) => loadEdition(ctx, deps),
    above: ({edition, finding}, t) => [
      ...findingSubpageCrumbs(finding, t),
      {label: formatFindingEditionName(edition, t), href: findingEditionPath(edition.id)},
    ],
  })
  const openTo = (action: Action<'Engagement'>, fits: typeof isEditionInForce) => ({
    async load(ctx: Ctx) {
      const found = await loadEdition(ctx, deps)
      if (!can(ctx.state.caller.ability, action, 'Engagement', found.engagement)) throw forbidden()
      return found
    },
    requireOpen({edition, finding}: LoadedEdition) {
      if (!fits(edition, finding)) throw conflict('edition.problem.notProposed')
    },
  })
  form('issue', {
    path: editionRoute,
    postTo: `${editionRoute}/issue`,
    fields: {
      letter: field.text(120, {label: 'edition.letter', help: 'edition.letterHelp', optional: true}),
      signer: optionalSignerField,
    },
    part: signedDocumentPart<LoadedEdition>(deps, findingEditionLetter, {
      day: () => deps.clock.today(),
      signing: async ({edition, finding}) =>
        isEditionProposed(edition) ? loadChiefAuditorSigning(deps, deps.db, finding.unitId) : undefined,
    }),
    version: ({edition}) => edition.version,
    view: 'audit/finding/edition',
    async model(found, shown, ctx) {
      // An external assessor may read the amendment or withdrawal, but not its approval requests.
      const readsPapers = can(ctx.state.caller.ability, 'read', 'AuditUnit', found.engagement)
      const data = {
        ...found,
        above: findingSubpageCrumbs(found.finding, translatorFor(ctx)),
        review: await loadEditionReviewParams(deps.db, found.engagement, found.edition, deps.clock.today()),
        accountId: ctx.state.caller.actor.accountId,
        papers: readsPapers ? await listApprovalRequestSummaries(deps.db, findingEditionSubject, found.edition.id) : [],
      }
      return findingEditionPage(data, shown, getPageViewerContext(ctx, deps))
    },
    run: (tx, {edition}, input, {version}) => act.issueFindingEdition(tx, deps, edition.id, {...input, version}),
    flash: 'edition.said.issued',
  })
  form('drop', {
    path: `${editionRoute}/drop`,
    ...openTo('work', isEditionProposed),
    fields: {words: field.textarea(4000, {label: 'edition.drop.words'})},
    version: ({edition}) => edition.version,
    page: (_, t) => ({verb: t('edition.drop.title')}),
    run: (tx, {edition}, input, {version}) => act.dropFindingEdition(tx, edition.id, {...input, version}),
    flash: 'edition.said.dropped',
  })
  form('proposal', {
    path: `${editionRoute}/proposal`,
    ...openTo('propose', isEditionProposed),
    ...buildAuditApprovalRequestForm(
      findingEditionApproval,
      requestDocumentName(findingEditionApprovalKey),
      ({edition}: LoadedEdition, t) => formatFindingEditionName(edition, t),
    ),
    run: (tx, {edition}, input) => act.submitFindingEdition(tx, deps, edition.id, input),
    flash: 'edition.said.sentUp',
  })
  const signedLetter = signedDocumentPart<object>(deps, findingEditionLetter, {day: 'signedOn', number: 'letter'})
  form('numbering', {
    path: `${editionRoute}/letter`,
    ...openTo('work', isEditionInForce),
    fields: {
      letter: field.text(120, {label: 'edition.letter'}),
      signedOn: field.date({
        label: 'paperRecord.field.doneOn',
        help: 'edition.signedOnHelp',
        optional: true,
        usualWithin: 330,
      }),
      ...signedOriginalFields,
      reason: field.asRemovableField(correctionReason),
    },
    adapt: ({edition}, ctx) => ({
      ...hideReasonUnlessCorrecting(edition.letter, ctx),
      ...(edition.letter && {signer: null}),
    }),
    values: ({edition}) => ({letter: edition.letter}),
    version: ({edition}) => edition.version,
    page: ({id, edition}, t) => ({
      verb: t('edition.numbering.title'),
      callout: edition.letter
        ? null
        : buildDraftLinksNotice(t, findingEditionLetter.name, id, `${findingEditionPath(id)}/print`),
    }),
    part: {
      ...signedLetter,
      // A letter without a stated date bears the date on which the change was issued.
      questions: (read, input) =>
        signedLetter.questions(read, {...input, signedOn: input.signedOn ?? read.edition.endedOn}),
    },
    run: (tx, {edition}, input, {version}) => act.recordEditionLetterNumber(tx, deps, edition.id, {...input, version}),
    flash: 'edition.said.numbered',
  })
  router.get(`${editionRoute}/print`, async (ctx) =>
    showIssuedDocument(ctx, deps, findingEditionLetter, (await loadEdition(ctx, deps)).edition.id),
  )
}

function newEditionRoutes(router: Routes, deps: Deps): void {
  const form = createFindingFormGroup(router, deps)
  const newEdition = (kind: FindingEditionTable['kind']) => ({
    path: `${findingPath(':id')}/editions/${kind}`,
    load: (ctx: Ctx) => findingToRevise(ctx, deps),
    async requireOpen(finding: FindingWithEngagement) {
      const why = findAmendmentBlocker(finding, finding.engagement)
      if (why) throw new Refusal('conflict', why)
      if ((await listFindingEditions(deps.db, finding.id)).some(isEditionPending))
        throw conflict('edition.problem.waiting')
    },
    version: ({version}: FindingWithEngagement) => version,
    page: ({engagement}: FindingWithEngagement, t: Translate) => ({
      title: t(`edition.form.${kind}`),
      lead: t(findingChangeNeedsGovernorApproval(engagement) ? 'edition.form.leadDecided' : 'edition.form.lead'),
      verb: t('edition.form.submit'),
    }),
    redirect: findingEditionPath,
    flash: 'edition.said.proposed',
    created: true as const,
  })
  form('amendment', {
    ...newEdition('amendment'),
    fields: amendmentFields,
    widgets: async ({severity, ...finding}, _, {state}) => ({
      repeatOf: await repeatFindingWidget(deps.db, state.caller.ability, finding),
      ownCondition: finding.commonId || finding.ownCondition ? {} : null,
      severity: {options: buildOfficeDefinedOptions(await loadSeverityLevels(deps.db, deps.clock.today()), severity)},
    }),
    values: (finding) => finding,
    async suggest(finding, ctx) {
      const dropped = (await listFindingEditions(deps.db, finding.id)).find(({id}) => id === parseQueryParams(ctx).from)
      const answerDays = dropped?.answerDays ?? (await readSetting(deps.db, 'audit.answerAnewDays', deps.clock.today()))
      return {...(dropped && {...parseFindingEditionContent(dropped).changes, reason: dropped.reason}), answerDays}
    },
    run: (tx, {id}, input, {version}) => act.proposeFindingAmendment(tx, id, {...input, version}),
  })
  form('withdrawal', {
    ...newEdition('withdrawal'),
    fields: {reason: editionReasonField},
    run: (tx, {id}, {reason}, {version}) => act.proposeFindingWithdrawal(tx, id, {reason, version}),
  })
}

/** Loads the amendment or withdrawal named in the URL, if the user may inspect its finding. */
async function loadEdition(ctx: Ctx, {db}: Deps) {
  const {id = ''} = ctx.params
  const edition = idPattern.test(id) ? await findingEditionById(db, id) : undefined
  const finding = edition && (await findInspectableFinding(db, ctx.state.caller.ability, edition.findingId))
  const engagement = finding && (await engagementById(db, finding.engagementId ?? ''))
  if (!edition || !finding || !engagement) throw notFound()
  return {id, edition, finding, engagement}
}

async function findingToRevise(ctx: Ctx, deps: Deps) {
  const finding = await loadFinding(deps, 'draft')(ctx)
  const engagement = orNotFound(await engagementById(deps.db, finding.engagementId ?? ''))
  return {...finding, engagement}
}
