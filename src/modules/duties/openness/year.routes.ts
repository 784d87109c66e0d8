// Routes for a whole openness year: the list of public URLs and scores, the assessment calendar, and bulk publishing.
import {type Deps, type Tx, translator} from '#core'
import {once, readJson} from '#lib'
import {serveList} from '#services/lists'
import {fiscalYearOf, formatDay} from '#thai'
import {field, formGroup, type Routes} from '#web'
import {buildFieldError, multipleChoiceSchema, optionalText} from '#web/fields'
import {duties, dutyItems, listDutyItems} from '../duty.store.ts'
import type {DutyItemTable} from '../duty.ts'
import {createDutyFormGroup, parseItemRequirements} from '../forms.ts'
import {requireOpenDutyYear} from '../item/item.actions.ts'
import {buildChecklistWarning} from '../list/warning.ts'
import {type DutyYearContext, requireDutyYear} from '../year/load.ts'
import {generateDisclosureContent, previewHashField, publishDisclosureItems} from './disclosure.actions.ts'
import {disclosureList} from './disclosure.list.ts'
import {listItemsWithDisclosures} from './disclosure.store.ts'
import {
  disclosurePath,
  findPublishingDeadline,
  type ItaPhase,
  isDisclosureRequired,
  itaCalendarPath,
  itaPhaseNames,
  listItaPhases,
  publicationPath,
} from './disclosure.ts'
import {buildDisclosurePartsModel, describeEmptyDisclosurePage} from './parts.page.ts'

const itemLabel = ({code, title}: DutyItemTable) => `${code} ${title}`

const itemsField = (codes: readonly string[]) =>
  field.custom(
    {kind: 'checkboxes', label: 'openness.ready'},
    multipleChoiceSchema(codes).refine((chosen) => chosen.length > 0, 'openness.problem.none'),
  )

/**
 * Saves the year's own assessment calendar, replacing the checklist's calendar. Items that were due on the old
 * publishing deadline move to the new deadline.
 */
async function setCalendar(tx: Tx, id: string, version: number, windows: ItaPhase[]): Promise<void> {
  const duty = requireOpenDutyYear(await duties.lockForUpdate(tx, id, 'edit', version))
  const more = JSON.stringify({...readJson<object>(duty.more), calendar: {year: duty.fiscalYear, windows}})
  const calendar = windows.map(
    ({name, from, until}) =>
      `${translator('th')(`openness.window.${name}`)} ${formatDay(from, 'th', 'short')} – ${formatDay(until, 'th', 'short')}`,
  )
  await duties.change(tx, duty, {more}, 'relisted', {after: {calendar}})
  const before = findPublishingDeadline(listItaPhases(duty))
  const dueOn = findPublishingDeadline(windows)
  if (!dueOn || dueOn === before) return
  for (const item of await listDutyItems(tx.db, id))
    if (item.dueOn === before) await dutyItems.change(tx, item, {dueOn})
}

const phaseRows = field.rows({
  keys: itaPhaseNames,
  nameOf: (end, name) => `${name}-${end}`,
  fieldsOf: (name) => ({
    from: field.date({label: 'dutyList.from', values: {name}, optional: true}),
    until: field.date({label: 'dutyList.until', values: {name}, optional: true}),
  }),
})

export function opennessYearRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, disclosureList)
  const form = createDutyFormGroup(router, deps, 'duty')
  form('publication', {
    path: publicationPath(':id'),
    async load(ctx) {
      const year = await requireDutyYear(ctx, deps, 'edit', 'openness')
      // The previews are generated lazily, because they are needed only when the form is displayed.
      return {...year, previews: once(() => generatePreviews(year))}
    },
    fields: {
      items: itemsField([]),
      checked: field.checkbox({label: 'openness.checked', help: 'openness.help.checked', optional: true}),
      seen: field.hidden(optionalText(20_000)),
    },
    adapt: async ({duty}) => ({items: itemsField((await listDutyItems(deps.db, duty.id)).map(({code}) => code))}),
    async widgets({previews}) {
      const {ready} = await previews()
      const options = ready.map(({item}) => ({
        value: item.code,
        label: itemLabel(item),
        help: parseItemRequirements(item).join(' · '),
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
        hidden: [previewHashField(ready.map(({parts}) => parts))],
      }
    },
    view: 'duties/openness/publish-all',
    async model({previews, duty, t}, {page}) {
      const {ready, empty} = await previews()
      const items = empty.map(({item}) => ({text: itemLabel(item), href: disclosurePath(item.id, 'pages')}))
      const missingParts = ready.flatMap(({item, missing}) =>
        missing.map((part) => ({text: `${item.code} ${describeEmptyDisclosurePage(deps, part, t)}`, href: null})),
      )
      return {
        ...(await page()),
        incomplete:
          missingParts.length > 0
            ? {tone: 'attention', title: null, text: t('openness.lacksPart'), items: missingParts}
            : null,
        doubt: buildChecklistWarning(duty, t),
        ready: ready.map(({item, parts}) => ({
          code: item.code,
          title: item.title,
          parts: buildDisclosurePartsModel(parts),
        })),
        lacks: items.length > 0 ? {tone: 'info', title: null, text: t('openness.notReady'), items} : null,
      }
    },
    async run(tx, {duty}, {items: codes, ...input}) {
      const ids = (await listDutyItems(tx.db, duty.id)).flatMap(({id, code}) => (codes.includes(code) ? [id] : []))
      await publishDisclosureItems(tx, deps, ids, input)
      return codes.length
    },
    flash: (count) => ({key: 'openness.said.all', values: {count}}),
  })
  formGroup<DutyYearContext>(router, deps, {messages: 'dutyList', above: ({above}) => above})('calendar', {
    path: itaCalendarPath(':id'),
    load: (ctx) => requireDutyYear(ctx, deps, 'edit', 'openness'),
    fields: {windows: phaseRows},
    values: ({duty}) =>
      Object.assign(
        {},
        ...listItaPhases(duty).map(({name, from, until}) => ({[`${name}-from`]: from, [`${name}-until`]: until})),
      ),
    version: ({duty}) => duty.version,
    check: ({windows = []}, {duty: {fiscalYear: year}}) =>
      windows.flatMap(({key, from, until}) => {
        if (from === undefined || until === undefined || (!from && !until)) return []
        if (!from || !until) return buildFieldError(`${key}-${from ? 'until' : 'from'}`, 'form.required')
        if (fiscalYearOf(from) < year) return buildFieldError(`${key}-from`, 'dutyList.problem.window', {year})
        const isWrong = until < from || fiscalYearOf(until) > year + 1
        return isWrong ? buildFieldError(`${key}-until`, 'dutyList.problem.window', {year}) : []
      }),
    run(tx, {duty}, {windows}, {version}) {
      const named = windows.flatMap(({key: name, from, until}) => (from && until ? {name, from, until} : []))
      return setCalendar(tx, duty.id, version, named)
    },
    flash: 'dutyItem.said',
  })
}

/** Generates previews of the required items that have a live page and are not yet published. */
async function generatePreviews({deps, duty}: DutyYearContext) {
  const waiting = (await listItemsWithDisclosures(deps.db, duty.id)).filter(
    ({item, latest}) => item.page !== null && isDisclosureRequired(item) && latest?.state !== 'standing',
  )
  const previews = []
  for (const each of waiting)
    previews.push({...each, ...(await generateDisclosureContent(deps, deps.db, each.item, duty.fiscalYear))})
  return {
    ready: previews.filter(({parts}) => parts.length > 0),
    empty: previews.filter(({parts}) => parts.length === 0),
  }
}
