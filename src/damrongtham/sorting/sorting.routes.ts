import type {Ctx} from '../../platform/http/context.ts'
import type {FieldDefinition} from '../../platform/http/form.ts'
import {formPage} from '../../platform/http/form-page.ts'
import {callerOf, formRoute, type Given} from '../../platform/http/form-route.ts'
import {show, wordsFor} from '../../platform/http/page.ts'
import {readForm} from '../../platform/http/read-form.ts'
import {readSetting} from '../../platform/settings/index.ts'
import type {Parts, Routes} from '../../platform/slice.ts'
import {inWork} from '../../platform/work.ts'
import {handoverAddress} from '../handover/handover.ts'
import {listsOn} from '../lists.ts'
import {matterAddress, natures} from '../matter/matter.ts'
import {openMatter} from '../matter/opened.ts'
import {waysTo} from '../telling/telling.actions.ts'
import {elsewhereField, placeAt, wayOptions, worded, wordsField} from '../telling/telling.form.ts'
import {sortMatter} from './sorting.actions.ts'
import {endsFor, maySort, sortingAddress, sortingInput, withOwn} from './sorting.ts'

export function sortingRoutes(router: Routes, parts: Parts): void {
  formRoute(router, {
    path: sortingAddress(':id'),
    show: (ctx, given) => showForm(ctx, parts, given),
    async submit(ctx) {
      const matter = await openMatter(ctx, parts, 'keep')
      const given = readForm(sortingInput(await listsOn(parts.db, parts.clock.today()), matter), ctx.state.body)
      const location = await inWork(parts, callerOf(ctx), async (work) => {
        await sortMatter(work, parts, matter.id, given)
        return (given.end === 'hr' ? handoverAddress : matterAddress)(matter.id)
      })
      return {location, said: {key: `sorting.said.${given.end}`}}
    },
  })
}

const asTheyAre = (values: string[]) => values.map((value) => ({value, label: value}))

async function showForm(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const [matter, t, {db}, today] = [await openMatter(ctx, parts, 'keep'), wordsFor(ctx), parts, parts.clock.today()]
  if (!maySort(matter) && !given.values) return ctx.redirect(matterAddress(matter.id))
  const [lists, forHr, ways] = await Promise.all([
    listsOn(db, today),
    readSetting(db, 'centre.hrTopics', today),
    waysTo(parts, db, matter),
  ])
  const {nature, topic, importance, state} = matter
  const isAdvice = state === 'new' && (nature === 'advice' || nature === 'information')
  const end = forHr.includes(topic ?? '') ? 'hr' : isAdvice ? 'advised' : 'ours'
  const ends = endsFor(matter).map((value) => ({
    value,
    label: t(`sorting.end.${value}`),
    help: t(`sorting.endHelp.${value}`, {topics: forHr.join(', ')}),
  }))
  const select = (name: string, options: FieldDefinition['options'] & {}, optional = false) =>
    ({name, kind: 'select', label: `matter.field.${name}`, options, optional}) as const
  const told = [...wayOptions(matter, ways, t), {value: 'later', label: t('sorting.later')}]
  const atOnce: FieldDefinition[] = [
    elsewhereField,
    {name: 'way', kind: 'radios', label: 'sorting.way', help: 'sorting.wayHelp', options: told},
  ]
  const fields: FieldDefinition[] = [
    {name: 'end', kind: 'radios', label: 'sorting.whose', options: ends},
    select('topic', asTheyAre(withOwn(lists.topics, topic))),
    select('nature', worded('matter.nature', natures, t)),
    select('importance', asTheyAre(withOwn(lists.importances, importance)), true),
    {name: 'urgent', kind: 'checkbox', label: 'matter.field.urgent', optional: true},
    wordsField('sorting', {optional: true}),
    ...(state === 'ours' && !given.values?.elsewhere ? [] : atOnce),
  ]
  const way = ways.find((each) => each === matter.replyWay) ?? 'later'
  const values = {
    end,
    nature,
    topic: topic ?? '',
    importance: importance ?? '',
    urgent: matter.urgent === 1 ? 'yes' : '',
    way,
  }
  const place = placeAt(matter, 'sorting', sortingAddress(matter.id), t)
  show(ctx, parts, 'form', formPage(place, fields, given, t, values), given.status)
}
