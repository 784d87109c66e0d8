import {can, type Deps, type Reader, type Translate} from '#core'
import {forbidden, orNotFound, pluckIds} from '#lib'
import {
  decisionPath,
  findLastSignerComment,
  findPaperApprovalStep,
  listRecordDecisions,
  requestDocumentName,
} from '#services/approvals'
import {editDocumentWordingPath} from '#services/documents'
import {listFileViews, listFileViewsByRecord} from '#services/files'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {lineChatMessagePath} from '#services/notifications'
import {signaturePath} from '#services/signatures'
import {
  type Ctx,
  correctionForm,
  field,
  formGroup,
  loadRecordPanels,
  optionalFact,
  type Routes,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {buildFieldError} from '#web/fields'
import {boundedActionDateField, boundedPlannedDateField, optionalBoundedActionDateField} from '../counter/step.ts'
import {buildCorrectionFormLabels, buildTitleAndButtonLabels, hasFormFieldParseFailure} from '../desk/matter-form.ts'
import {buildPictureRemovalOptions, validatePictures} from '../field/pictures.ts'
import {loadPetitioner, matters} from '../matter/matter.store.ts'
import {matterNumber, matterPath} from '../matter/matter.ts'
import {decryptPetitionerIdentity} from '../matter/petitioner.ts'
import {loadReferralDeadlines} from './clock.ts'
import {describeReferralCorrectionEffects} from './consequences.ts'
import {recordReferralEntry, referralEntryCorrection, referralEntryWithdrawal} from './entry.actions.ts'
import {
  canRecordReferralEntry,
  getReferralEntryPermissions,
  isEnteredOnAgencyBehalf,
  isReferralEntryTypeName,
  referralEntryTypeNames,
  referralEntryTypes,
} from './entry.ts'
import {informantFieldNames} from './informant.ts'
import {referralReminderTemplate} from './letter.paper.ts'
import {referralLetterRoutes} from './letter.routes.ts'
import {listRecipientAgencies} from './letter.ts'
import {agencyOptions, referralEntryCorrectionFields, referralEntryFields} from './link.fields.ts'
import {listReferralEntryDateProblems} from './link.invariants.ts'
import {referralList} from './link.list.ts'
import {
  buildReferralDateDetails,
  buildReferralEntryItem,
  buildReferralLetterModel,
  buildReferralNotice,
  isInternalReferralEntry,
  listReferralActions,
  referralEntryCorrectionPaths,
} from './link.page.ts'
import {listReferralEntries, loadReferralOriginalMatter} from './link.store.ts'
import {
  referralBadge,
  referralDocumentType,
  referralEntryPath,
  referralEntrySubject,
  referralPath,
  referralSubject,
} from './link.ts'
import {referralCrumbs, requireReferralFromUrl} from './load.ts'
import {discloseInformantToAgency, showReferralLetter, showReferralReminder} from './print.routes.ts'
import {referralRemarksPolicy} from './remarks.ts'
import {findPendingReferralApproval} from './signer.ts'
import type {ReferralTable} from './tables.ts'

async function requireChangeableEntry(ctx: Ctx, deps: Deps, action: 'correct' | 'withdraw') {
  const {ability} = ctx.state.caller
  const link = await requireReferralFromUrl(ctx, deps)
  const all = await listReferralEntries(deps.db, [link.id])
  const entry = orNotFound(all.find(({id}) => id === ctx.params.entry))
  if (!getReferralEntryPermissions(ability, link, entry, all)[action]) throw forbidden()
  const act = isReferralEntryTypeName(entry.kind) ? referralEntryTypes[entry.kind] : null
  return {...link, entry, all, act, isInside: can(ability, 'edit', referralSubject, link)}
}

type LoadedEntry = Awaited<ReturnType<typeof requireChangeableEntry>>

function correctionRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<LoadedEntry>(router, deps, {
    messages: 'link',
    keyOf: () => 'centreCorrection',
    above: referralCrumbs,
  })
  const shared = (action: 'correct' | 'withdraw') => ({
    load: (ctx: Ctx) => requireChangeableEntry(ctx, deps, action),
    page: ({entry: {kind, onDay: day}}: LoadedEntry, t: Translate) =>
      buildCorrectionFormLabels(
        action,
        `${action}Entry`,
        `${t(`link.kind.${kind}`)} ${t('centreCorrection.day', {day})}`,
        t,
      ),
    follows: (db: Reader, {id, isInside}: LoadedEntry, t: Translate) =>
      describeReferralCorrectionEffects(db, id, isInside, t),
  })
  form('withdrawal', {
    path: `${referralEntryPath(':id', ':entry')}/withdrawal`,
    ...shared('withdraw'),
    ...withdrawalForm(deps, referralEntryWithdrawal),
  })
  form('correction', {
    path: `${referralEntryPath(':id', ':entry')}/correction`,
    ...shared('correct'),
    ...correctionForm(deps, referralEntryCorrection),
    fields: referralEntryCorrectionFields,
    adapt({entry, act}) {
      const today = deps.clock.today()
      // When an agency records its own actions on a referral, it types only the date on which it received the referral.
      // Mukda dates its other entries automatically, so those dates cannot be corrected.
      const ownDay = act?.isDated ? optionalBoundedActionDateField(null, today) : null
      return {
        onDay: entry.onPaper || entry.kind === 'receipt' ? boundedActionDateField(null, today) : ownDay,
        dueOn: entry.kind === 'more' ? boundedPlannedDateField(null, null) : null,
        ...(!entry.onPaper && {letter: null}),
        ...(act?.words !== 'optional' && {words: act?.words ? field.textarea(8000) : null}),
      }
    },
    widgets: async ({entry, act}, t) => ({
      ...(act?.words && {words: {label: `link.act.${entry.kind}.words`}}),
      files: act?.by === 'answer' ? {} : null,
      ...buildPictureRemovalOptions(await listFileViews(deps, referralEntrySubject, entry.id, t)),
    }),
    async check(input, {sentOn, all, entry, act}) {
      const corrected = {...entry, onDay: input.onDay ?? entry.onDay, dueOn: input.dueOn ?? entry.dueOn}
      return [
        ...listReferralEntryDateProblems(deps.clock.today(), {sentOn, entries: all}, corrected),
        ...(act?.by === 'edit' ? [] : await validatePictures(deps, input)),
      ]
    },
  })
}

function entryRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const form = formGroup(router, deps, {messages: 'link', keyOf: (name) => `link.act.${name}`, above: referralCrumbs})
  for (const name of referralEntryTypeNames) {
    const act = referralEntryTypes[name]
    async function load(ctx: Ctx) {
      const link = await requireReferralFromUrl(ctx, deps)
      if (!canRecordReferralEntry(ctx.state.caller.ability, act, link)) throw forbidden()
      return {...link, onPaper: isEnteredOnAgencyBehalf(ctx.state.caller.ability, act, link)}
    }
    form(name, {
      path: `${referralPath(':id')}/${name}`,
      load,
      elsewhere: async (link) =>
        act.when(link, await loadReferralOriginalMatter(db, link))
          ? null
          : {location: referralPath(link.id), flash: {key: 'link.problem.notNow'}},
      fields: referralEntryFields,
      async widgets({unitId, agencyId, onPaper}) {
        const dayLabel = name === 'receipt' ? 'link.field.receivedOn' : onPaper && 'link.form.paperOn'
        const agencies = name === 'not-ours' && (await listRecipientAgencies(db, unitId, clock.today()))
        const options = agencies && agencyOptions(agencies.filter(({id}) => id !== agencyId))
        return {
          onDay: dayLabel ? {label: dayLabel, optional: false} : act.isDated ? {} : null,
          letter: onPaper ? {} : null,
          words: act.words ? {label: `link.act.${name}.words`, optional: act.words === 'optional'} : null,
          ...(options ? {agencyId: {label: 'link.act.not-ours.agencyId', options}} : {agencyId: null, outside: null}),
          dueOn: name === 'more' ? {optional: false} : null,
          files: act.by === 'answer' && (act.words || onPaper) ? {} : null,
        }
      },
      suggest: async () => ({
        onDay: clock.today(),
        dueOn: (await loadReferralDeadlines(deps, db)).dueAfter(clock.today()),
      }),
      version: ({version}) => version,
      async page({id, title, agencyName: agency, onPaper}, t) {
        const lead = onPaper ? t('link.form.paperLead', {agency}) : t(`link.act.${name}.lead`)
        const isCheck = name === 'accepted' || name === 'more'
        const answer = isCheck && (await listReferralEntries(db, [id])).find(({kind}) => kind === 'answer')
        const checked = answer ? ` · ${t('link.form.answered', {agency, words: answer.words ?? ''})}` : ''
        return {
          ...buildTitleAndButtonLabels(`link.act.${name}.${onPaper ? 'paper' : 'label'}`, t),
          lead: `${title} · ${lead}${checked}`,
        }
      },
      check: (input) =>
        hasFormFieldParseFailure(input) && act.words === 'required' && input.words === null
          ? [buildFieldError('words', 'form.required')]
          : [],
      run: (tx, {id}, {files, ...input}, {version}) => recordReferralEntry(tx, deps, {id, name, version}, input, files),
      redirect: (_, {id, matterId}) =>
        name === 'accepted' ? matterPath(matterId) : `${referralPath(id)}${name === 'revealed' ? '/print' : ''}`,
      ...(name === 'revealed' && {flash: null}),
    })
  }
}

export function matterReferralRoutes(router: Routes, deps: Deps): void {
  const one = referralPath(':id')
  serveList(router, deps, referralList)
  router.get(one, (ctx) => showLink(ctx, deps))
  router.get(`${one}/print`, (ctx) => showReferralLetter(ctx, deps))
  router.get(`${one}/reminders/:nth`, (ctx) => showReferralReminder(ctx, deps))
  referralLetterRoutes(router, deps)
  entryRoutes(router, deps)
  correctionRoutes(router, deps)
}

async function showLink(ctx: Ctx, deps: Deps): Promise<void> {
  const link = await requireReferralFromUrl(ctx, deps)
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const {db} = deps
  const {id} = link
  const reader = {ability: caller.ability, accountId: caller.actor.accountId, today: deps.clock.today(), lang, t}
  const isInside = can(caller.ability, 'read', referralSubject, link)
  const [origin, matter, all, [paper], clock, panels, history] = await Promise.all([
    loadReferralOriginalMatter(db, link),
    matters.one(db, caller.ability, link.matterId),
    listReferralEntries(db, [id]),
    isInside ? listRecordDecisions(db, referralSubject, id) : [],
    loadReferralDeadlines(deps, db),
    isInside ? loadRecordPanels(deps, caller, {subject: referralSubject, id}, lang) : [],
    isInside ? loadTimeline(deps, caller, referralSubject, id, lang, 5) : null,
  ])
  const entries = all.filter((entry) => isInside || !isInternalReferralEntry(entry))
  const files = await listFileViewsByRecord(deps, referralEntrySubject, pluckIds(entries), t)
  const isTold = await discloseInformantToAgency(ctx, deps, link, origin)
  const identity = isTold ? decryptPetitionerIdentity(deps.keys, await loadPetitioner(db, origin.id)) : null
  const links = listReferralActions(
    link,
    origin,
    paper?.state === 'open' ? await findPendingReferralApproval(db, id) : undefined,
    reader,
  )
  if (can(caller.ability, 'edit', referralSubject, link)) links.push(...wordingLinks(link, t))
  const signed = can(caller.ability, 'edit', referralSubject, link)
    ? await findPaperApprovalStep(db, caller.ability, paper)
    : undefined
  if (signed?.signatureId)
    links.push({
      name: 'signature',
      label: t('paperRecord.form.correction.title'),
      href: `${signaturePath(signed.signatureId)}/correction`,
      next: false,
    })
  const remarks = paper && link.state === 'returned' ? await findLastSignerComment(db, paper.id) : null
  const filter = remarks ? await referralRemarksPolicy.filter(deps, caller.ability, id) : null
  const returned = remarks && filter?.mayRead ? filter.mask(remarks) : null
  const remindOn = link.state === 'sent' ? clock.nextReminder(link.lastNewsOn, link.reminders) : null
  const canReadApproval = paper && can(caller.ability, 'read', 'Decision', paper)
  show(ctx, deps, 'damrongtham/link/show', {
    id,
    state: link.state,
    letter: link.letter,
    dueOn: link.dueOn,
    answerBy: link.state === 'sent' ? link.dueOn : null,
    version: link.version,
    title: link.letter === null ? t('link.draft') : t('link.title', {letter: link.letter}),
    crumbs: referralCrumbs(link, t).map((crumb, at) => (at === 0 ? crumb : {...crumb, href: null})),
    lead: link.title,
    badge: referralBadge(link, reader.today, t, paper?.state),
    notice: buildReferralNotice(link, entries, {ending: paper?.state, remarks: returned}, reader),
    next: links.filter(({next}) => next),
    otherWays: links.filter(({next}) => !next),
    line: isInside && link.state === 'sent' ? lineChatMessagePath('something', '/', link.dueOn) : null,
    text: await buildReferralLetterModel(deps, link, origin, t),
    informant: identity && informantFieldNames.flatMap((at) => optionalFact(t(`link.of.${at}`), identity[at])),
    entries: entries.map((entry) => ({
      ...buildReferralEntryItem(entry, files, t),
      ...referralEntryCorrectionPaths(caller.ability, link, entry, all),
    })),
    facts: [
      ...(matter ? optionalFact(t('matter.one'), matterNumber(matter), {href: matterPath(matter.id)}) : []),
      ...optionalFact(t('link.field.agencyName'), link.agencyName),
      ...buildReferralDateDetails(link, remindOn, reader),
      ...(canReadApproval ? optionalFact(t('link.signing'), t('link.memo'), {href: decisionPath(paper.id)}) : []),
    ],
    panels: panels.filter(({view}) => !view.startsWith('damrongtham/link/')),
    history: history?.events ?? [],
    allHistory: history?.all ?? null,
  })
}

/** Links to the wording editor: for a draft's letter and memorandum, or for the next reminder. */
function wordingLinks({id, state}: ReferralTable, t: Translate) {
  const link = (name: string, label: string) => ({name, label, href: editDocumentWordingPath(name, id), next: false})
  if (state === 'sent') return [link(referralReminderTemplate.name, t('link.way.reminder-wording'))]
  if (state !== 'returned') return []
  return [
    link(referralDocumentType, t('link.way.wording')),
    link(requestDocumentName(referralDocumentType), t('link.way.memo-wording')),
  ]
}
