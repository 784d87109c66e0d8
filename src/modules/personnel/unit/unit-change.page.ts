// The page around each form that opens or changes a unit.
import type {Translate} from '#core'
import {type FormState, pageHead, type ShownForm, withQuery} from '#web'
import {officialsPath} from '../official/official.ts'
import {positionsPath} from '../position/position.ts'
import {type Unit, unitsPath} from './unit.ts'
import {type Directory, inOfficeOrder} from './unit-directory.ts'

/** `follows`: what the change brings about. */
type Place = {title: string; submit: string; action: string; back: string; follows: string[]}

export const unitChangePage = (
  {title, ...place}: Place,
  {unit, directory}: {unit: Unit | null; directory: Directory},
  {form, state}: ShownForm,
  t: Translate,
) => ({
  ...pageHead(
    title,
    {label: t('personnel.unit.many'), href: unitsPath},
    ...(unit ? [{label: unit.name, href: `${unitsPath}/${unit.id}`}] : []),
  ),
  lead: unit ? (directory.get(unit.id)?.label ?? unit.name) : null,
  action: place.action,
  back: place.back,
  submit: place.submit,
  follows: place.follows,
  refused: refusedNotice(state, directory, t),
  blocked: null,
  form,
})

/**
 * After a conflict, shows the other person's version beside what was typed, so that whoever sends the form again has
 * seen both.
 */
function refusedNotice({refused, detail}: FormState, directory: Directory, t: Translate) {
  if (!refused) return null
  const theirs = detail.theirs as Unit | undefined
  const item = (label: string, value: string | null) => ({
    text: `${t(label)}${t('layout.colon')}${value ?? '-'}`,
    href: null,
  })
  const items = theirs
    ? [
        item('personnel.unit.name', theirs.name),
        item('personnel.unit.abbreviation', theirs.abbreviation),
        item('personnel.unit.ministry', theirs.ministry),
        item('personnel.unit.belongsTo', directory.get(theirs.parentId ?? '')?.name ?? null),
        item('personnel.unit.reportsTo', directory.get(theirs.reportsToId ?? '')?.name ?? null),
      ]
    : []
  return {tone: 'attention', title: null, text: t(refused.key, refused.values), items}
}

type Inside = {people: number; posts: number; units: readonly Unit[]}

const postsOf = ({id}: Unit) => withQuery(positionsPath, {unit: id})

/** A unit with people, posts or other units cannot be closed. The page lists them and what can be done. */
export function blockedBy(unit: Unit, {people, posts, units}: Inside, t: Translate) {
  if (people === 0 && posts === 0 && units.length === 0) return null
  const list = withQuery(officialsPath, {unit: unit.id})
  return {
    notice: {
      tone: 'attention',
      title: t('personnel.unit.notEmpty', {people, posts, units: units.length}),
      text: t('personnel.unit.emptyFirst'),
      items: [
        ...(people > 0 ? [{text: t('personnel.unit.peopleInside', {count: people}), href: list}] : []),
        ...(posts > 0 ? [{text: t('personnel.unit.postsInside', {count: posts}), href: postsOf(unit)}] : []),
        ...inOfficeOrder(units).map((each) => ({text: each.name, href: `${unitsPath}/${each.id}`})),
      ],
    },
    merge: {label: t('personnel.unit.mergeInstead'), href: `${unitsPath}/${unit.id}/merger`},
  }
}
