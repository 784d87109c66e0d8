import {can, type Deps, type Reader, type Translate} from '#core'
import {forbidden, idsOf, orNotFound} from '#lib'
import {decisionPath, decisionsOf, lastRemarks, penApproval, requestDocumentName} from '#services/approvals'
import {wordingPath} from '#services/documents'
import {filesFor, filesForMany} from '#services/files'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {linePath} from '#services/notifications'
import {
  type Ctx,
  correctionForm,
  correctionReason,
  field,
  formGroup,
  optionalFact,
  panelsOf,
  type Routes,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {problemAt} from '#web/fields'
import {dayWithin, optionalActDayWithin, plannedDayWithin} from '../counter/step.ts'
import {correctionPage, hasWrongField, titled} from '../desk/matter-form.ts'
import {pictureProblems, pictureWidgets} from '../field/pictures.ts'
import {matters, petitionerOf} from '../matter/matter.store.ts'
import {matterNumber, matterPath} from '../matter/matter.ts'
import {identityOf, isUnknown} from '../matter/petitioner.ts'
import {namingProblems} from '../petitioner/naming.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {linkClock} from './clock.ts'
import {linkConsequences} from './consequences.ts'
import {enterAct, entryCorrection, entryWithdrawal, signedDayCorrection} from './entry.actions.ts'
import {actNames, acts, allowedCorrections, isAct, isOnPaper, mayEnter} from './entry.ts'
import {informantParts} from './informant.ts'
import {reminderForm} from './letter.paper.ts'
import {letterRoutes} from './letter.routes.ts'
import {agenciesOf} from './letter.ts'
import {agencyOptions, entryCorrectionFields, entryFields} from './link.fields.ts'
import {actionsOf, correctionLinks, dayFacts, entryItem, isInner, letterModel, noticeOf} from './link.page.ts'
import {entriesOf, originOf} from './link.store.ts'
import {entrySubject, linkBadge, linkEntryPath, linkMatter, linkPath, linkSubject, linksPath} from './link.ts'
import {loadList} from './list.routes.ts'
import {linkCrumbs, openLink} from './opened.ts'
import {showLetter, showReminder, tellsAgency} from './print.routes.ts'
import {letterRemarks} from './remarks.ts'
import {pendingApproval} from './signer.ts'
import type {LinkTable} from './tables.ts'

async function allowedEntry(ctx: Ctx, deps: Deps, action: 'correct' | 'withdraw') {
  const {ability} = ctx.state.caller
  const link = await openLink(ctx, deps)
  const all = await entriesOf(deps.db, [link.id])
  const entry = orNotFound(all.find(({id}) => id === ctx.params.entry))
  if (!allowedCorrections(ability, link, entry, all)[action]) throw forbidden()
  const act = isAct(entry.kind) ? acts[entry.kind] : null
  return {...link, entry, all, act, isInside: can(ability, 'edit', linkSubject, link)}
}

type Loaded = Awaited<ReturnType<typeof allowedEntry>>

function correctionRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'link', above: linkCrumbs})('signedDay', {
    path: `${linkPath(':id')}/signed-day`,
    load: (ctx: Ctx) => openLink(ctx, deps, 'edit'),
    ...correctionForm(deps, signedDayCorrection),
    fields: {signedOn: field.date(), reason: correctionReason},
    values: ({sentOn}) => ({signedOn: sentOn}),
    follows: (db, {id}, t) => linkConsequences(db, id, true, t),
  })
  const form = formGroup<Loaded>(router, deps, {messages: 'link', keyOf: () => 'centreCorrection', above: linkCrumbs})
  const shared = (action: 'correct' | 'withdraw') => ({
    load: (ctx: Ctx) => allowedEntry(ctx, deps, action),
    page: ({entry: {kind, onDay: day}}: Loaded, t: Translate) =>
      correctionPage(action, `${action}Entry`, `${t(`link.kind.${kind}`)} ${t('centreCorrection.day', {day})}`, t),
    follows: (db: Reader, {id, isInside}: Loaded, t: Translate) => linkConsequences(db, id, isInside, t),
  })
  form('withdrawal', {
    path: `${linkEntryPath(':id', ':entry')}/withdrawal`,
    ...shared('withdraw'),
    ...withdrawalForm(deps, entryWithdrawal),
  })
  form('correction', {
    path: `${linkEntryPath(':id', ':entry')}/correction`,
    ...shared('correct'),
    ...correctionForm(deps, entryCorrection),
    fields: entryCorrectionFields,
    adapt({entry, all, act, sentOn, reportedOn}) {
      const today = deps.clock.today()
      const receivedOn = all.find(({kind}) => kind === 'receipt')?.onDay ?? sentOn
      // An agency enters a date only for its receipt. Its other entries are dated automatically, so their dates cannot
      // be corrected.
      const isCheck = entry.kind === 'accepted' || entry.kind === 'more'
      const ownDay = act?.isDated ? optionalActDayWithin((isCheck && reportedOn) || sentOn, today) : null
      const paperDay = entry.onPaper ? dayWithin(receivedOn, today) : ownDay
      return {
        onDay: entry.kind === 'receipt' ? dayWithin(sentOn, reportedOn ?? today) : paperDay,
        dueOn: entry.kind === 'more' ? plannedDayWithin(entry.onDay, null) : null,
        ...(!entry.onPaper && {letter: null}),
        ...(act?.words !== 'optional' && {words: act?.words ? field.textarea(8000) : null}),
      }
    },
    widgets: async ({entry, act}, t) => ({
      ...(act?.words && {words: {label: `link.act.${entry.kind}.words`}}),
      files: act?.by === 'answer' ? {} : null,
      ...pictureWidgets(await filesFor(deps, entrySubject, entry.id, t)),
    }),
    async check(input, link) {
      if (link.act?.by !== 'edit') return pictureProblems(deps, input)
      const petitioners = await petitionersWith(deps.db, deps.keys, await originOf(deps.db, link))
      return namingProblems({words: input.words}, petitioners.filter(isUnknown))
    },
  })
}

function entryRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const form = formGroup(router, deps, {messages: 'link', keyOf: (name) => `link.act.${name}`, above: linkCrumbs})
  for (const name of actNames) {
    const act = acts[name]
    async function load(ctx: Ctx) {
      const link = await openLink(ctx, deps)
      if (!mayEnter(ctx.state.caller.ability, act, link)) throw forbidden()
      return {...link, onPaper: isOnPaper(ctx.state.caller.ability, act, link)}
    }
    form(name, {
      path: `${linkPath(':id')}/${name}`,
      load,
      elsewhere: async (link) =>
        act.when(link, await originOf(db, link))
          ? null
          : {location: linkPath(link.id), flash: {key: 'link.problem.notNow'}},
      fields: entryFields,
      async widgets({unitId, agencyId, onPaper}) {
        const dayLabel = name === 'receipt' ? 'link.field.receivedOn' : onPaper && 'link.form.paperOn'
        const agencies = name === 'not-ours' && (await agenciesOf(db, unitId, clock.today()))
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
      suggest: async () => ({onDay: clock.today(), dueOn: (await linkClock(deps, db)).dueAfter(clock.today())}),
      version: ({version}) => version,
      async page({id, title, agencyName: agency, onPaper}, t) {
        const lead = onPaper ? t('link.form.paperLead', {agency}) : t(`link.act.${name}.lead`)
        const isCheck = name === 'accepted' || name === 'more'
        const answer = isCheck && (await entriesOf(db, [id])).find(({kind}) => kind === 'answer')
        const checked = answer ? ` · ${t('link.form.answered', {agency, words: answer.words ?? ''})}` : ''
        return {...titled(`link.act.${name}.${onPaper ? 'paper' : 'label'}`, t), lead: `${title} · ${lead}${checked}`}
      },
      check: (input) =>
        hasWrongField(input) && act.words === 'required' && input.words === null
          ? [problemAt('words', 'form.required')]
          : [],
      run: (tx, {id}, {files, ...input}, {version}) => enterAct(tx, deps, {id, name, version}, input, files),
      redirect: (_, {id, matterId}) =>
        name === 'accepted' ? matterPath(matterId) : `${linkPath(id)}${name === 'revealed' ? '/print' : ''}`,
      ...(name === 'revealed' && {flash: null}),
    })
  }
}

export function linkRoutes(router: Routes, deps: Deps): void {
  const one = linkPath(':id')
  listRoutes(router, deps, {path: linksPath, view: 'damrongtham/link/index', page: (ctx) => loadList(ctx, deps)})
  router.get(one, (ctx) => showLink(ctx, deps))
  router.get(`${one}/print`, (ctx) => showLetter(ctx, deps))
  router.get(`${one}/reminders/:nth`, (ctx) => showReminder(ctx, deps))
  letterRoutes(router, deps)
  entryRoutes(router, deps)
  correctionRoutes(router, deps)
}

async function showLink(ctx: Ctx, deps: Deps): Promise<void> {
  const link = await openLink(ctx, deps)
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const {db} = deps
  const {id} = link
  const reader = {ability: caller.ability, accountId: caller.actor.accountId, today: deps.clock.today(), lang, t}
  const isInside = can(caller.ability, 'read', linkSubject, link)
  const [origin, matter, all, [paper], clock, panels, history] = await Promise.all([
    originOf(db, link),
    matters.one(db, caller.ability, link.matterId),
    entriesOf(db, [id]),
    isInside ? decisionsOf(db, linkSubject, id) : [],
    linkClock(deps, db),
    isInside ? panelsOf(deps, caller, {subject: linkSubject, id}, lang) : [],
    isInside ? timelineFor(deps, caller, linkSubject, id, lang, 5) : null,
  ])
  const entries = all.filter((entry) => isInside || !isInner(entry))
  const files = await filesForMany(deps, entrySubject, idsOf(entries), t)
  const isTold = await tellsAgency(ctx, deps, link, origin)
  const identity = isTold ? identityOf(deps.keys, await petitionerOf(db, origin.id)) : null
  const links = actionsOf(link, origin, paper?.state === 'open' ? await pendingApproval(db, id) : undefined, reader)
  if (can(caller.ability, 'edit', linkSubject, link)) links.push(...wordingLinks(link, t))
  if (can(caller.ability, 'edit', linkSubject, link) && (await penApproval(db, caller.ability, paper)))
    links.push({
      name: 'signed-day',
      label: t('link.form.signedDay.title'),
      href: `${linkPath(id)}/signed-day`,
      next: false,
    })
  const remarks = paper && link.state === 'returned' ? await lastRemarks(db, paper.id) : null
  const filter = remarks ? await letterRemarks.filter(deps, caller.ability, id) : null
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
    notice: noticeOf(link, entries, {ending: paper?.state, remarks: returned}, reader),
    next: links.filter(({next}) => next),
    otherWays: links.filter(({next}) => !next),
    line: isInside && link.state === 'sent' ? linePath('something', '/', link.dueOn) : null,
    text: await letterModel(deps, link, origin, t),
    informant: identity && informantParts.flatMap((at) => optionalFact(t(`link.of.${at}`), identity[at])),
    entries: entries.map((entry) => ({
      ...entryItem(entry, files, t),
      ...correctionLinks(caller.ability, link, entry, all),
    })),
    facts: [
      ...(matter ? optionalFact(t('matter.one'), matterNumber(matter), {href: matterPath(matter.id)}) : []),
      ...optionalFact(t('link.field.agencyName'), link.agencyName),
      ...dayFacts(link, remindOn, reader),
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
  if (state === 'sent') return [link(reminderForm.name, t('link.way.reminder-wording'))]
  if (state !== 'returned') return []
  return [link(linkMatter, t('link.way.wording')), link(requestDocumentName(linkMatter), t('link.way.memo-wording'))]
}
