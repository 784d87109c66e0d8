// Routes for a whole openness year: the list of public URLs and scores, the assessment calendar, and bulk publishing.
import {type Deps, type Tx, translator} from '#core'
import {once, readJson} from '#lib'
import {listRoutes} from '#services/lists'
import {fiscalYearOf, formatDay} from '#thai'
import {type Ctx, field, formGroup, listPage, pageHead, type Routes} from '#web'
import {choices, optionalText, problemAt} from '#web/fields'
import {duties, items, itemsOf} from '../duty.store.ts'
import {type ItemTable, itemPath} from '../duty.ts'
import {demandsOf, dutyForms} from '../forms.ts'
import {whileOpen} from '../item/item.actions.ts'
import {doubtOf} from '../list/doubt.ts'
import {type OpenedYear, openedYear} from '../year/opened.ts'
import {produce, publishAll, seenField} from './disclosure.actions.ts'
import {standingOf} from './disclosure.store.ts'
import {
  calendarPath,
  disclosurePath,
  disclosuresPath,
  isOwed,
  openPath,
  publicationPath,
  publishingEnd,
  type Window,
  windowNames,
  windowsOf,
} from './disclosure.ts'
import {describeMissingPart, partsModel} from './parts.page.ts'

const nameOf = ({code, title}: ItemTable) => `${code} ${title}`

const itemsField = (codes: readonly string[]) =>
  field.custom(
    {kind: 'checkboxes', label: 'openness.ready'},
    choices(codes).refine((chosen) => chosen.length > 0, 'openness.problem.none'),
  )


/**
 * Saves the year's own assessment calendar, replacing the checklist's calendar. Items that were due on the old
 * publishing deadline move to the new deadline.
 */
async function setCalendar(tx: Tx, id: string, version: number, windows: Window[]): Promise<void> {
  const duty = whileOpen(await duties.lockForUpdate(tx, id, 'edit', version))
  const more = JSON.stringify({...readJson<object>(duty.more), calendar: {year: duty.fiscalYear, windows}})
  const calendar = windows.map(
    ({name, from, until}) =>
      `${translator('th')(`openness.window.${name}`)} ${formatDay(from, 'th', 'short')} – ${formatDay(until, 'th', 'short')}`,
  )
  await duties.change(tx, duty, {more}, 'relisted', {after: {calendar}})
  const before = publishingEnd(windowsOf(duty))
  const dueOn = publishingEnd(windows)
  if (!dueOn || dueOn === before) return
  for (const item of await itemsOf(tx.db, id)) if (item.dueOn === before) await items.change(tx, item, {dueOn})
}

const windows = field.rows({
  keys: windowNames,
  nameOf: (end, name) => `${name}-${end}`,
  fieldsOf: (name) => ({
    from: field.date({label: 'dutyList.from', values: {name}, optional: true}),
    until: field.date({label: 'dutyList.until', values: {name}, optional: true}),
  }),
})

export function opennessYearRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: disclosuresPath(':id'), page: (ctx) => loadList(ctx, deps)})
  const form = dutyForms(router, deps, 'duty')
  form('publication', {
    path: publicationPath(':id'),
    async load(ctx) {
      const year = await openedYear(ctx, deps, 'edit', 'openness')
      // The previews are generated lazily, because they are needed only when the form is displayed.
      return {...year, previews: once(() => previewsOf(year))}
    },
    fields: {
      items: itemsField([]),
      checked: field.checkbox({label: 'openness.checked', help: 'openness.help.checked', optional: true}),
      seen: field.hidden(optionalText(20_000)),
    },
    adapt: async ({duty}) => ({items: itemsField((await itemsOf(deps.db, duty.id)).map(({code}) => code))}),
    async widgets({previews}) {
      const {ready} = await previews()
      const options = ready.map(({item}) => ({
        value: item.code,
        label: nameOf(item),
        help: demandsOf(item).join(' · '),
      }))
      return {items: {options}}
    },
    // Withdrawn items are not preselected, so that they are republished only by explicit choice.
    values: async ({previews}) => ({
      items: (await previews()).ready.filter(({latest}) => !latest).map(({item}) => item.code),
    }),
    async page({previews}, t) {
      const {ready} = await previews()
      return {
        title: t('openness.way.all'),
        lead: t(ready.length > 0 ? 'openness.lead.all' : 'openness.noneReady'),
        verb: t('openness.verb.pages'),
        hidden: [seenField(ready.map(({parts}) => parts))],
      }
    },
    view: 'duties/openness/publish-all',
    async model({previews, duty, t}, {page}) {
      const {ready, empty} = await previews()
      const items = empty.map(({item}) => ({text: nameOf(item), href: disclosurePath(item.id, 'pages')}))
      const missingParts = ready.flatMap(({item, missing}) =>
        missing.map((part) => ({text: `${item.code} ${describeMissingPart(deps, part, t)}`, href: null})),
      )
      return {
        ...(await page()),
        incomplete:
          missingParts.length > 0
            ? {tone: 'attention', title: null, text: t('openness.lacksPart'), items: missingParts}
            : null,
        doubt: doubtOf(duty, t),
        ready: ready.map(({item, parts}) => ({code: item.code, title: item.title, parts: partsModel(parts)})),
        lacks: items.length > 0 ? {tone: 'info', title: null, text: t('openness.notReady'), items} : null,
      }
    },
    async run(tx, {duty}, {items: codes, ...input}) {
      const ids = (await itemsOf(tx.db, duty.id)).flatMap(({id, code}) => (codes.includes(code) ? [id] : []))
      await publishAll(tx, deps, ids, input)
      return codes.length
    },
    flash: (count) => ({key: 'openness.said.all', values: {count}}),
  })
  formGroup<OpenedYear>(router, deps, {messages: 'dutyList', above: ({above}) => above})('calendar', {
    path: calendarPath(':id'),
    load: (ctx) => openedYear(ctx, deps, 'edit', 'openness'),
    fields: {windows},
    values: ({duty}) =>
      Object.assign(
        {},
        ...windowsOf(duty).map(({name, from, until}) => ({[`${name}-from`]: from, [`${name}-until`]: until})),
      ),
    version: ({duty}) => duty.version,
    check: ({windows = []}, {duty: {fiscalYear: year}}) =>
      windows.flatMap(({key, from, until}) => {
        if (from === undefined || until === undefined || (!from && !until)) return []
        if (!from || !until) return problemAt(`${key}-${from ? 'until' : 'from'}`, 'form.required')
        if (fiscalYearOf(from) < year) return problemAt(`${key}-from`, 'dutyList.problem.window', {year})
        const isWrong = until < from || fiscalYearOf(until) > year + 1
        return isWrong ? problemAt(`${key}-until`, 'dutyList.problem.window', {year}) : []
      }),
    run(tx, {duty}, {windows}, {version}) {
      const named = windows.flatMap(({key: name, from, until}) => (from && until ? {name, from, until} : []))
      return setCalendar(tx, duty.id, version, named)
    },
    flash: 'dutyItem.said',
  })
}

/** Generates previews of the required items that have a live page and are not yet published. */
async function previewsOf({deps, duty}: OpenedYear) {
  const waiting = (await standingOf(deps.db, duty.id)).filter(
    ({item, latest}) => item.page !== null && isOwed(item) && latest?.state !== 'standing',
  )
  const previews = []
  for (const each of waiting) previews.push({...each, ...(await produce(deps, deps.db, each.item, duty.fiscalYear))})
  return {
    ready: previews.filter(({parts}) => parts.length > 0),
    empty: previews.filter(({parts}) => parts.length === 0),
  }
}

async function loadList(ctx: Ctx, deps: Deps) {
  const {duty, above, lang, t} = await openedYear(ctx, deps, 'read', 'openness')
  const site = deps.config.publicUrl ?? `${ctx.protocol}://${ctx.host}`
  const rows = (await standingOf(deps.db, duty.id))
    .filter(({item, latest}) => item.state !== 'dropped' || latest?.state === 'standing')
    .map(({item, latest, score}) => ({
      href: itemPath(item.id),
      name: nameOf(item),
      code: item.code,
      under: latest?.state === 'standing' ? site + openPath(duty.fiscalYear, item.code) : null,
      state: latest?.state ?? 'none',
      publishedOn: latest?.state === 'standing' ? formatDay(latest.publishedOn, lang, 'short') : null,
      score: score?.score.toString() ?? null,
      finalScore: score?.finalScore?.toString() ?? null,
    }))
  const place = {
    ...pageHead(t('openness.way.addresses'), ...above),
    lead: t('openness.lead.addresses'),
    empty: {why: t('openness.public.none'), todo: null, action: null},
  }
  const badge = ({state}: {state: string}) => ({
    tone: state === 'standing' ? 'good' : 'neutral',
    label: t(`openness.state.${state}`),
  })
  return listPage(
    place,
    'dutyItem.field.title',
    rows,
    [
      {label: 'dutyItem.field.state', of: badge},
      {label: 'dutyItem.field.publishedOn', of: ({publishedOn}) => publishedOn, as: 'nowrap'},
      {label: 'dutyItem.field.score', of: ({score}) => score, as: 'number'},
      {label: 'dutyItem.field.finalScore', of: ({finalScore}) => finalScore, as: 'number'},
    ],
    t,
  )
}
