// Giving somebody a seat takes two steps: first the capacity and the person, then the details this requires.
import type {Translate} from '#core'
import {formModel, pageHead} from '#web'
import type {CommitteeTable} from '../tables.ts'
import {committeeCrumbs, committeePath} from './committee.ts'
import type {KindVersion} from './committee-kind.ts'
import {memberSources, type Seating} from './member.ts'

/** `capacity`, `q` and `replacesId` are as the address or the refused form has them. */
type Naming = {committee: CommitteeTable; kind: KindVersion; capacity: unknown; q: string; replacesId: string}

const newMemberPath = ({id}: CommitteeTable) => `${committeePath(id)}/members/new`

/** Asks for the capacity and the person: an official, whoever holds a post, or somebody from outside. */
export function seatingPage({committee, kind: {seats}, capacity, replacesId}: Naming, t: Translate) {
  const capacities = seats.map((seat) => ({value: seat.capacity, label: t(`committee.capacity.${seat.capacity}`)}))
  const sourceOptions = memberSources.map((source) => ({
    value: source,
    label: t(`committee.way.${source}`),
    help: t(`committee.wayHelp.${source}`),
  }))
  const fields = [
    {name: 'capacity', kind: 'radios', label: 'committee.capacityTitle', options: capacities},
    {name: 'way', kind: 'radios', label: 'committee.wayTitle', options: sourceOptions},
  ] as const
  const chosen = seats.find((seat) => seat.capacity === capacity) ?? seats[0]
  return {
    ...pageHead(t('committee.form.member.title'), ...committeeCrumbs(committee, t)),
    lead: t('committee.form.member.lead'),
    action: newMemberPath(committee),
    back: committeePath(committee.id),
    verb: t('committee.form.member.next'),
    keep: [{name: 'replacesId', value: replacesId}],
    form: formModel({fields, submission: null}, {capacity: chosen?.capacity, way: 'official'}, [], t),
  }
}

/** What the second step has beside its fields. */
export function namingHead({committee, q, replacesId}: Naming, {way, capacity}: Seating, t: Translate) {
  const seating = [
    {name: 'way', value: way},
    {name: 'capacity', value: capacity},
  ]
  const label = t(`committee.seek.${way === 'post' ? 'post' : 'official'}`)
  const hiddenFields = [...seating, {name: 'replacesId', value: replacesId}]
  return {
    lead: t('committee.form.member.as', {capacity: t(`committee.capacity.${capacity}`)}),
    hidden: [...seating, {name: 'q', value: q}],
    search:
      way === 'person' ? null : {action: newMemberPath(committee), q, label, placeholder: label, keep: hiddenFields},
  }
}
