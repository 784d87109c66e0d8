// The part of an official's file about his numbered post: its unit, and what the governor may do about him.
import {type Caller, can, type Deps, translator} from '#core'
import type {Lang} from '#thai'
import {fact, type Panel} from '#web'
import {entriesOf} from '../entry/entry.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {leftService} from '../official/official-status.ts'
import {directoryFor} from '../unit/unit-directory.ts'
import {governorActs, governorGround, governorPower} from './governor-power.ts'
import {positions} from './position.store.ts'
import {positionPath} from './position.ts'

/** Nothing for readers who may not see his service, nor for officials who have left. */
export async function officialPost(
  {db, clock}: Pick<Deps, 'db' | 'clock'>,
  {ability}: Pick<Caller, 'ability'>,
  row: OfficialRow,
  lang: Lang,
): Promise<Panel[]> {
  if (row.status === leftService || !can(ability, 'read', 'Official', row, 'enteredOn')) return []
  const t = translator(lang)
  const post = row.positionId === null ? undefined : await positions.one(db, ability, row.positionId)
  const directory = await directoryFor(db, ability)
  const unitOf = (id: string) => directory.get(id)?.label ?? t('position.otherUnit')
  const administration = (await ownAdministration(db, row.id, clock.today())) ?? post?.administration ?? null
  const params = {
    kind: row.personnelType,
    positionType: row.positionType,
    level: row.positionLevel,
    administration,
  }
  const power = governorPower(params)
  const acts = governorActs.map((act) =>
    fact(t(`position.governor.${act}`), t(`position.power.${power?.[act] ?? 'unknown'}`)),
  )
  const elsewhere = post && post.unitId !== row.unitId ? {post: unitOf(post.unitId), work: unitOf(row.unitId)} : null
  const model = {
    post: post ? {href: positionPath(post.id), label: `${post.number} ${post.title}`} : null,
    unlinked:
      post || row.positionNumber === null ? null : t('position.ofOfficial.unlinked', {number: row.positionNumber}),
    elsewhere: elsewhere && t('position.ofOfficial.elsewhere', elsewhere),
    ground: t(`position.ground.${governorGround(params)}`),
    acts,
  }
  return [{view: 'personnel/position/_of-official', model, tab: 'orders'}]
}

/** What the official's own file says takes precedence over what the post says. */
async function ownAdministration(db: Deps['db'], officialId: string, today: string): Promise<string | null> {
  const current = (await entriesOf(db, officialId, ['belonging'])).filter(
    ({supersededAt, validFrom, validTo}) =>
      supersededAt === null && (validFrom ?? '') <= today && (validTo === null || validTo >= today),
  )
  const last = current.sort((a, b) => (a.validFrom ?? '').localeCompare(b.validFrom ?? '')).at(-1)
  const own = last?.details.administration
  return typeof own === 'string' && own !== '' ? own : null
}
