import {type Action, can, type Deps, type Translate} from '#core'
import {conflict, forbidden, idPattern, notFound, orNotFound, Refusal} from '#lib'
import {requestDocumentName} from '#services/approvals'
import {draftCallout, duplicateNumberQuestions, originalFields, showIssued} from '#services/documents'
import {readSetting} from '#services/settings'
import {type Ctx, correctionReason, field, formGroup, queryOf, type Routes, readerOf, translatorFor} from '#web'
import {engagementById} from '../../../fieldwork/engagement/engagement.store.ts'
import {approvalRefs, auditProposal} from '../../../paper-refs.ts'
import {wordOptions} from '../finding.fields.ts'
import {crumbsToFinding} from '../finding.page.ts'
import {inspectedFinding} from '../finding.store.ts'
import {findingPath} from '../finding.ts'
import {findingForms, loadFinding, reasonIfNumbered} from '../finding-forms.ts'
import {repeatWidget} from '../repeat.store.ts'
import {severitiesOn} from '../severity.ts'
import type {FindingEditionTable} from '../tables.ts'
import * as act from './edition.actions.ts'
import {amendmentFields, reasonField} from './edition.fields.ts'
import {editionLetter} from './edition.letter.ts'
import {editionName, editionPage} from './edition.page.ts'
import {editionApproval} from './edition.paper.ts'
import {requestedEditionReview} from './edition.review.ts'
import {editionById, editionsOf} from './edition.store.ts'
import {
  contentOf,
  editionMatter,
  editionPath,
  editionSubject,
  isInForce,
  isProposed,
  isWaiting,
  needsGovernor,
  whyNoEdition,
} from './edition.ts'

const one = editionPath(':id')

type Revised = Awaited<ReturnType<typeof findingToRevise>>
type Found = Awaited<ReturnType<typeof editionOf>>

/** Routes for amending and withdrawing a finding that has been issued to the agency. */
export function editionRoutes(router: Routes, deps: Deps): void {
  newEditionRoutes(router, deps)
  const form = formGroup(router, deps, {
    messages: 'edition',
    keyOf: (name) => `edition.${name}`,
    load: (ctx) => editionOf(ctx, deps),
    above: ({edition, finding}, t) => [
      ...crumbsToFinding(finding, t),
      {label: editionName(edition, t), href: editionPath(edition.id)},
    ],
  })
  const openTo = (action: Action<'Engagement'>, fits: typeof isInForce) => ({
    async load(ctx: Ctx) {
      const found = await editionOf(ctx, deps)
      if (!can(ctx.state.caller.ability, action, 'Engagement', found.engagement)) throw forbidden()
      return found
    },
    requireOpen({edition, finding}: Found) {
      if (!fits(edition, finding)) throw conflict('edition.problem.notProposed')
    },
  })
  form('issue', {
    path: one,
    postTo: `${one}/issue`,
    fields: {letter: field.text(120, {label: 'edition.letter', help: 'edition.letterHelp', optional: true})},
    version: ({edition}) => edition.version,
    view: 'audit/finding/edition',
    async model(found, shown, ctx) {
      // An external assessor may read the amendment or withdrawal, but not its approval requests.
      const readsPapers = can(ctx.state.caller.ability, 'read', 'AuditUnit', found.engagement)
      const data = {
        ...found,
        above: crumbsToFinding(found.finding, translatorFor(ctx)),
        review: await requestedEditionReview(deps.db, found.engagement, found.edition, deps.clock.today()),
        accountId: ctx.state.caller.actor.accountId,
        papers: readsPapers ? await approvalRefs(deps.db, editionSubject, found.edition.id) : [],
      }
      return editionPage(data, shown, readerOf(ctx, deps))
    },
    run: (tx, {edition}, {letter}, {version}) => act.issueEdition(tx, deps, edition.id, {letter, version}),
    flash: 'edition.said.issued',
  })
  form('drop', {
    path: `${one}/drop`,
    ...openTo('work', isProposed),
    fields: {words: field.textarea(4000, {label: 'edition.drop.words'})},
    version: ({edition}) => edition.version,
    page: (_, t) => ({verb: t('edition.drop.title')}),
    run: (tx, {edition}, input, {version}) => act.dropEdition(tx, edition.id, {...input, version}),
    flash: 'edition.said.dropped',
  })
  form('proposal', {
    path: `${one}/proposal`,
    ...openTo('propose', isProposed),
    ...auditProposal(editionApproval, requestDocumentName(editionMatter), ({edition}: Found, t) =>
      editionName(edition, t),
    ),
    run: (tx, {edition}, input) => act.sendEditionUp(tx, deps, edition.id, input),
    flash: 'edition.said.sentUp',
  })
  form('numbering', {
    path: `${one}/letter`,
    ...openTo('work', isInForce),
    fields: {
      letter: field.text(120, {label: 'edition.letter'}),
      signedOn: field.date({
        label: 'original.field.signedOn',
        help: 'edition.signedOnHelp',
        optional: true,
        usualWithin: 330,
      }),
      ...originalFields,
      reason: field.omissible(correctionReason),
    },
    adapt: ({edition}, ctx) => reasonIfNumbered(edition.letter, ctx),
    values: ({edition}) => ({letter: edition.letter}),
    version: ({edition}) => edition.version,
    page: ({id, edition}, t) => ({
      verb: t('edition.numbering.title'),
      callout: edition.letter ? null : draftCallout(t, editionLetter.name, id, `${editionPath(id)}/print`),
    }),
    questions: ({id, edition}, {letter, signedOn}) =>
      duplicateNumberQuestions(deps.db, letter, signedOn ?? edition.endedOn, {kind: editionLetter.name, subjectId: id}),
    run: (tx, {edition}, input, {version}) => act.numberLetter(tx, deps, edition.id, {...input, version}),
    flash: 'edition.said.numbered',
  })
  router.get(`${one}/print`, async (ctx) =>
    showIssued(ctx, deps, editionLetter, (await editionOf(ctx, deps)).edition.id),
  )
}

function newEditionRoutes(router: Routes, deps: Deps): void {
  const form = findingForms(router, deps)
  const newEdition = (kind: FindingEditionTable['kind']) => ({
    path: `${findingPath(':id')}/editions/${kind}`,
    load: (ctx: Ctx) => findingToRevise(ctx, deps),
    async requireOpen(finding: Revised) {
      const why = whyNoEdition(finding, finding.engagement)
      if (why) throw new Refusal('conflict', why)
      if ((await editionsOf(deps.db, finding.id)).some(isWaiting)) throw conflict('edition.problem.waiting')
    },
    version: ({version}: Revised) => version,
    page: ({engagement}: Revised, t: Translate) => ({
      title: t(`edition.form.${kind}`),
      lead: t(needsGovernor(engagement) ? 'edition.form.leadDecided' : 'edition.form.lead'),
      verb: t('edition.form.submit'),
    }),
    redirect: editionPath,
    flash: 'edition.said.proposed',
    created: true as const,
  })
  form('amendment', {
    ...newEdition('amendment'),
    fields: amendmentFields,
    widgets: async ({severity, ...finding}, _, {state}) => ({
      repeatOf: await repeatWidget(deps.db, state.caller.ability, finding),
      severity: {options: wordOptions(await severitiesOn(deps.db, deps.clock.today()), severity)},
    }),
    values: (finding) => finding,
    async suggest(finding, ctx) {
      const dropped = (await editionsOf(deps.db, finding.id)).find(({id}) => id === queryOf(ctx).from)
      const answerDays = dropped?.answerDays ?? (await readSetting(deps.db, 'audit.answerAnewDays', deps.clock.today()))
      return {...(dropped && {...contentOf(dropped).changes, reason: dropped.reason}), answerDays}
    },
    run: (tx, {id}, input, {version}) => act.proposeAmendment(tx, id, {...input, version}),
  })
  form('withdrawal', {
    ...newEdition('withdrawal'),
    fields: {reason: reasonField},
    run: (tx, {id}, {reason}, {version}) => act.proposeWithdrawal(tx, id, {reason, version}),
  })
}

/** Loads the amendment or withdrawal named in the URL, if the user may inspect its finding. */
async function editionOf(ctx: Ctx, {db}: Deps) {
  const {id = ''} = ctx.params
  const edition = idPattern.test(id) ? await editionById(db, id) : undefined
  const finding = edition && (await inspectedFinding(db, ctx.state.caller.ability, edition.findingId))
  const engagement = finding && (await engagementById(db, finding.engagementId ?? ''))
  if (!edition || !finding || !engagement) throw notFound()
  return {id, edition, finding, engagement}
}

async function findingToRevise(ctx: Ctx, deps: Deps) {
  const finding = await loadFinding(deps, 'draft')(ctx)
  const engagement = orNotFound(await engagementById(deps.db, finding.engagementId ?? ''))
  return {...finding, engagement}
}
