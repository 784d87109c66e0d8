import {can, type Deps, type Reader, type Translate} from '#core'
import {forbidden, orNotFound, pluckIds} from '#lib'
import {
  decisionPath,
  findLastSignerComment,
  findPaperApprovalStep,
  listRecordDecisions,
  requestDocumentName,
} from '#services/approvals'
import {wordingPath} from '#services/documents'
import {listFileViews, listFileViewsByRecord} from '#services/files'
import {loadTimeline} from '#services/history'
import {listRoutes} from '#services/lists'
import {lineMessagePath} from '#services/notifications'
import {
  type Ctx,
  correctionForm,
  correctionReason,
  field,
  formGroup,
  loadRecordPanels,
  optionalFact,
  type Routes,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {problemAt} from '#web/fields'
import {actDayWithin, optionalActDayWithin, plannedDayWithin} from '../counter/step.ts'
import {correctionPage, hasUnparsedField, titleAndButton} from '../desk/matter-form.ts'
import {pictureWidgets, validatePictures} from '../field/pictures.ts'
import {loadPetitioner, matters} from '../matter/matter.store.ts'
import {matterNumber, matterPath} from '../matter/matter.ts'
import {decryptPetitionerIdentity, isProtectedPetitioner} from '../matter/petitioner.ts'
import {validateNoPetitionerNamed} from '../petitioner/naming.ts'
import {listJoinedPetitioners} from '../petitioner/petitioner.store.ts'
import {loadLinkDeadlines} from './clock.ts'
import {linkConsequences} from './consequences.ts'
import {linkEntryCorrection, linkEntryWithdrawal, linkSignatureDateCorrection, recordLinkAct} from './entry.actions.ts'
import {
  canRecordLinkAct,
  isLinkAct,
  isRecordedForAgency,
  linkActNames,
  linkActs,
  linkEntryPermissions,
} from './entry.ts'
import {informantFieldNames} from './informant.ts'
import {linkReminderTemplate} from './letter.paper.ts'
import {linkLetterRoutes} from './letter.routes.ts'
import {listRecipientAgencies} from './letter.ts'
import {agencyOptions, linkEntryCorrectionFields, linkEntryFields} from './link.fields.ts'
import {
  buildLinkDateFacts,
  buildLinkEntryItem,
  buildLinkLetterModel,
  buildLinkNotice,
  isInternalLinkEntry,
  linkEntryCorrectionPaths,
  listLinkActions,
} from './link.page.ts'
import {listLinkEntries, loadOriginMatter} from './link.store.ts'
import {linkBadge, linkDocumentType, linkEntryPath, linkEntrySubject, linkPath, linkSubject, linksPath} from './link.ts'
import {loadLinkListPage} from './list.routes.ts'
import {linkCrumbs, requireServiceLink} from './load.ts'
import {discloseInformantToAgency, showLinkLetter, showLinkReminder} from './print.routes.ts'
import {linkRemarksPolicy} from './remarks.ts'
import {findPendingLinkApproval} from './signer.ts'
import type {LinkTable} from './tables.ts'

async function requireChangeableEntry(ctx: Ctx, deps: Deps, action: 'correct' | 'withdraw') {
  const {ability} = ctx.state.caller
  const link = await requireServiceLink(ctx, deps)
  const all = await listLinkEntries(deps.db, [link.id])
  const entry = orNotFound(all.find(({id}) => id === ctx.params.entry))
  if (!linkEntryPermissions(ability, link, entry, all)[action]) throw forbidden()
  const act = isLinkAct(entry.kind) ? linkActs[entry.kind] : null
  return {...link, entry, all, act, isInside: can(ability, 'edit', linkSubject, link)}
}

type LoadedEntry = Awaited<ReturnType<typeof requireChangeableEntry>>

function correctionRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'link', above: linkCrumbs})('signedDay', {
    path: `${linkPath(':id')}/signed-day`,
    load: (ctx: Ctx) => requireServiceLink(ctx, deps, 'edit'),
    ...correctionForm(deps, linkSignatureDateCorrection),
    fields: {signedOn: field.date(), reason: correctionReason},
    values: ({sentOn}) => ({signedOn: sentOn}),
    follows: (db, {id}, t) => linkConsequences(db, id, true, t),
  })
  const form = formGroup<LoadedEntry>(router, deps, {
    messages: 'link',
    keyOf: () => 'centreCorrection',
    above: linkCrumbs,
  })
  const shared = (action: 'correct' | 'withdraw') => ({
    load: (ctx: Ctx) => requireChangeableEntry(ctx, deps, action),
    page: ({entry: {kind, onDay: day}}: LoadedEntry, t: Translate) =>
      correctionPage(action, `${action}Entry`, `${t(`link.kind.${kind}`)} ${t('centreCorrection.day', {day})}`, t),
    follows: (db: Reader, {id, isInside}: LoadedEntry, t: Translate) => linkConsequences(db, id, isInside, t),
  })
  form('withdrawal', {
    path: `${linkEntryPath(':id', ':entry')}/withdrawal`,
    ...shared('withdraw'),
    ...withdrawalForm(deps, linkEntryWithdrawal),
  })
  form('correction', {
    path: `${linkEntryPath(':id', ':entry')}/correction`,
    ...shared('correct'),
    ...correctionForm(deps, linkEntryCorrection),
    fields: linkEntryCorrectionFields,
    adapt({entry, all, act, sentOn, reportedOn}) {
      const today = deps.clock.today()
      const receivedOn = all.find(({kind}) => kind === 'receipt')?.onDay ?? sentOn
      // An agency enters a date only for its receipt. Its other entries are dated automatically, so their dates cannot
      // be corrected.
      const isCheck = entry.kind === 'accepted' || entry.kind === 'more'
      const ownDay = act?.isDated ? optionalActDayWithin((isCheck && reportedOn) || sentOn, today) : null
      const paperDay = entry.onPaper ? actDayWithin(receivedOn, today) : ownDay
      return {
        onDay: entry.kind === 'receipt' ? actDayWithin(sentOn, reportedOn ?? today) : paperDay,
        dueOn: entry.kind === 'more' ? plannedDayWithin(entry.onDay, null) : null,
        ...(!entry.onPaper && {letter: null}),
        ...(act?.words !== 'optional' && {words: act?.words ? field.textarea(8000) : null}),
      }
    },
    widgets: async ({entry, act}, t) => ({
      ...(act?.words && {words: {label: `link.act.${entry.kind}.words`}}),
      files: act?.by === 'answer' ? {} : null,
      ...pictureWidgets(await listFileViews(deps, linkEntrySubject, entry.id, t)),
    }),
    async check(input, link) {
      if (link.act?.by !== 'edit') return validatePictures(deps, input)
      const petitioners = await listJoinedPetitioners(deps.db, deps.keys, await loadOriginMatter(deps.db, link))
      return validateNoPetitionerNamed({words: input.words}, petitioners.filter(isProtectedPetitioner))
    },
  })
}

function entryRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const form = formGroup(router, deps, {messages: 'link', keyOf: (name) => `link.act.${name}`, above: linkCrumbs})
  for (const name of linkActNames) {
    const act = linkActs[name]
    async function load(ctx: Ctx) {
      const link = await requireServiceLink(ctx, deps)
      if (!canRecordLinkAct(ctx.state.caller.ability, act, link)) throw forbidden()
      return {...link, onPaper: isRecordedForAgency(ctx.state.caller.ability, act, link)}
    }
    form(name, {
      path: `${linkPath(':id')}/${name}`,
      load,
      elsewhere: async (link) =>
        act.when(link, await loadOriginMatter(db, link))
          ? null
          : {location: linkPath(link.id), flash: {key: 'link.problem.notNow'}},
      fields: linkEntryFields,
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
      suggest: async () => ({onDay: clock.today(), dueOn: (await loadLinkDeadlines(deps, db)).dueAfter(clock.today())}),
      version: ({version}) => version,
      async page({id, title, agencyName: agency, onPaper}, t) {
        const lead = onPaper ? t('link.form.paperLead', {agency}) : t(`link.act.${name}.lead`)
        const isCheck = name === 'accepted' || name === 'more'
        const answer = isCheck && (await listLinkEntries(db, [id])).find(({kind}) => kind === 'answer')
        const checked = answer ? ` · ${t('link.form.answered', {agency, words: answer.words ?? ''})}` : ''
        return {
          ...titleAndButton(`link.act.${name}.${onPaper ? 'paper' : 'label'}`, t),
          lead: `${title} · ${lead}${checked}`,
        }
      },
      check: (input) =>
        hasUnparsedField(input) && act.words === 'required' && input.words === null
          ? [problemAt('words', 'form.required')]
          : [],
      run: (tx, {id}, {files, ...input}, {version}) => recordLinkAct(tx, deps, {id, name, version}, input, files),
      redirect: (_, {id, matterId}) =>
        name === 'accepted' ? matterPath(matterId) : `${linkPath(id)}${name === 'revealed' ? '/print' : ''}`,
      ...(name === 'revealed' && {flash: null}),
    })
  }
}

export function linkRoutes(router: Routes, deps: Deps): void {
  const one = linkPath(':id')
  listRoutes(router, deps, {
    path: linksPath,
    view: 'damrongtham/link/index',
    page: (ctx) => loadLinkListPage(ctx, deps),
  })
  router.get(one, (ctx) => showLink(ctx, deps))
  router.get(`${one}/print`, (ctx) => showLinkLetter(ctx, deps))
  router.get(`${one}/reminders/:nth`, (ctx) => showLinkReminder(ctx, deps))
  linkLetterRoutes(router, deps)
  entryRoutes(router, deps)
  correctionRoutes(router, deps)
}

async function showLink(ctx: Ctx, deps: Deps): Promise<void> {
  const link = await requireServiceLink(ctx, deps)
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const {db} = deps
  const {id} = link
  const reader = {ability: caller.ability, accountId: caller.actor.accountId, today: deps.clock.today(), lang, t}
  const isInside = can(caller.ability, 'read', linkSubject, link)
  const [origin, matter, all, [paper], clock, panels, history] = await Promise.all([
    loadOriginMatter(db, link),
    matters.one(db, caller.ability, link.matterId),
    listLinkEntries(db, [id]),
    isInside ? listRecordDecisions(db, linkSubject, id) : [],
    loadLinkDeadlines(deps, db),
    isInside ? loadRecordPanels(deps, caller, {subject: linkSubject, id}, lang) : [],
    isInside ? loadTimeline(deps, caller, linkSubject, id, lang, 5) : null,
  ])
  const entries = all.filter((entry) => isInside || !isInternalLinkEntry(entry))
  const files = await listFileViewsByRecord(deps, linkEntrySubject, pluckIds(entries), t)
  const isTold = await discloseInformantToAgency(ctx, deps, link, origin)
  const identity = isTold ? decryptPetitionerIdentity(deps.keys, await loadPetitioner(db, origin.id)) : null
  const links = listLinkActions(
    link,
    origin,
    paper?.state === 'open' ? await findPendingLinkApproval(db, id) : undefined,
    reader,
  )
  if (can(caller.ability, 'edit', linkSubject, link)) links.push(...wordingLinks(link, t))
  if (can(caller.ability, 'edit', linkSubject, link) && (await findPaperApprovalStep(db, caller.ability, paper)))
    links.push({
      name: 'signed-day',
      label: t('link.form.signedDay.title'),
      href: `${linkPath(id)}/signed-day`,
      next: false,
    })
  const remarks = paper && link.state === 'returned' ? await findLastSignerComment(db, paper.id) : null
  const filter = remarks ? await linkRemarksPolicy.filter(deps, caller.ability, id) : null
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
    crumbs: linkCrumbs(link, t).map((crumb, at) => (at === 0 ? crumb : {...crumb, href: null})),
    lead: link.title,
    badge: linkBadge(link, reader.today, t, paper?.state),
    notice: buildLinkNotice(link, entries, {ending: paper?.state, remarks: returned}, reader),
    next: links.filter(({next}) => next),
    otherWays: links.filter(({next}) => !next),
    line: isInside && link.state === 'sent' ? lineMessagePath('something', '/', link.dueOn) : null,
    text: await buildLinkLetterModel(deps, link, origin, t),
    informant: identity && informantFieldNames.flatMap((at) => optionalFact(t(`link.of.${at}`), identity[at])),
    entries: entries.map((entry) => ({
      ...buildLinkEntryItem(entry, files, t),
      ...linkEntryCorrectionPaths(caller.ability, link, entry, all),
    })),
    facts: [
      ...(matter ? optionalFact(t('matter.one'), matterNumber(matter), {href: matterPath(matter.id)}) : []),
      ...optionalFact(t('link.field.agencyName'), link.agencyName),
      ...buildLinkDateFacts(link, remindOn, reader),
      ...(canReadApproval ? optionalFact(t('link.signing'), t('link.memo'), {href: decisionPath(paper.id)}) : []),
    ],
    panels: panels.filter(({view}) => !view.startsWith('damrongtham/link/')),
    history: history?.events ?? [],
    allHistory: history?.all ?? null,
  })
}

/** Links to the wording editor: for a draft's letter and memorandum, or for the next reminder. */
function wordingLinks({id, state}: LinkTable, t: Translate) {
  const link = (name: string, label: string) => ({name, label, href: wordingPath(name, id), next: false})
  if (state === 'sent') return [link(linkReminderTemplate.name, t('link.way.reminder-wording'))]
  if (state !== 'returned') return []
  return [
    link(linkDocumentType, t('link.way.wording')),
    link(requestDocumentName(linkDocumentType), t('link.way.memo-wording')),
  ]
}
