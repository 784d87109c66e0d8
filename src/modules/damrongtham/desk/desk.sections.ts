// The sections of a matter's page about its petitioner and its related matters.

import {filesOfRecord} from '#services/files'
import {fact, withQuery} from '#web'
import {newMatterPath} from '../entry/entry.ts'
import {acceptsJoinedMatters} from '../joining/joining.actions.ts'
import {listMattersReferringTo, listVisibleJoinedMatters, listVisibleMattersByIds} from '../joining/joining.store.ts'
import {createMatterSummariser} from '../list/list.page.ts'
import type {MatterListRow} from '../list/list.store.ts'
import {loadPetitioner} from '../matter/matter.store.ts'
import {matterNumber} from '../matter/matter.ts'
import {petitionerSubject} from '../matter/petitioner.ts'
import type {MatterPageContext, MatterSection} from '../matter/section.ts'
import {matterSubpath} from './matter-form.ts'

const actionsIf = (when: boolean, {matter, t}: MatterPageContext, ...names: string[]) =>
  when
    ? names.map((name) => ({name, label: t(`desk.${name}.title`), href: matterSubpath(matter.id, name), next: false}))
    : []

export const petitionerSection: MatterSection = async (reading) => {
  const {deps, matter, may, t} = reading
  const isKnown = (await loadPetitioner(deps.db, matter.id)).identitySealed !== null
  const {length: count} = await filesOfRecord(deps.db, petitionerSubject, matter.id)
  const sealed = fact(t('desk.sealed.label'), t('desk.sealed.count', {count}), {note: t('desk.sealed.help')})
  const opensFiles = count > 0 && may.settle
  const model = {
    facts: [
      fact(t('matter.field.petitionerKind'), t(`matter.petitionerKind.${matter.petitionerKind}`)),
      fact(t('matter.field.replyWay'), t(`matter.replyWay.${matter.replyWay}`)),
      ...(isKnown ? [fact(t('matter.field.mayShare'), t(matter.mayShare ? 'desk.agreed' : 'desk.notAgreed'))] : []),
      ...(count > 0 ? [sealed] : []),
    ],
    ways: actionsIf(
      may.keep,
      reading,
      ...(isKnown ? ['reveal', 'contact', 'code'] : opensFiles ? ['reveal', 'contact'] : ['contact']),
    ),
  }
  return {
    aside: {view: 'damrongtham/desk/petitioner', model},
    ways: [...actionsIf(may.keep, reading, 'correction'), ...actionsIf(may.settle, reading, 'hiding')],
  }
}

export const relatedMattersSection: MatterSection = async (reading) => {
  const {deps, caller, matter, may, lang, t} = reading
  const {id, joinedToId, aboutId, state} = matter
  const [named, joined, later] = await Promise.all([
    listVisibleMattersByIds(deps.db, caller.ability, [joinedToId ?? [], aboutId ?? []].flat()),
    listVisibleJoinedMatters(deps.db, caller.ability, id),
    listMattersReferringTo(deps.db, caller.ability, id),
  ])
  const groupsOf = (rows: Record<string, MatterListRow[]>) => {
    const groups = Object.entries(rows)
      .filter(([, {length}]) => length > 0)
      .map(([name, own]) => ({
        name,
        heading: t(`desk.related.${name}`, {count: own.length}),
        items: own.map(createMatterSummariser(lang)),
      }))
    return groups.length > 0 && {view: 'damrongtham/desk/related', model: {groups}}
  }
  const withId = (wanted: string | null) => named.filter((row) => row.id === wanted)
  const top = groupsOf({joinedTo: withId(joinedToId)})
  const main = groupsOf({about: withId(aboutId), later, joined})
  const href = withQuery(newMatterPath, {about: matterNumber(matter)})
  return {
    ...(top && {top}),
    ...(main && {main}),
    ways: [
      ...actionsIf(may.keep && state === 'joined', reading, 'parting'),
      ...actionsIf(may.keep && (await acceptsJoinedMatters(deps.db, matter)), reading, 'joining'),
      ...(may.keep && state !== 'new' ? [{name: 'about', label: t('desk.related.take'), href, next: false}] : []),
    ],
  }
}
