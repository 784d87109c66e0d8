import {type Caller, can, canSome, type Deps, type Translate, translator} from '#core'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {formatDay, fullName, type Lang} from '#thai'
import {fact, type PageViewerContext, type Panel, pageHead} from '#web'
import {listOfficialEntries} from '../entry/entry.store.ts'
import {officialPath} from '../official/official.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {leftServiceStatus} from '../official/official-status.ts'
import {appointNewcomerPath} from '../order/order.ts'
import {unitsPath} from '../unit/unit.ts'
import {type UnitDirectory, unitDirectory} from '../unit/unit-directory.ts'
import {
  getGovernorAuthority,
  getGovernorAuthorityForLevelRange,
  getGovernorAuthorityReasonKey,
  governorAuthorityAreas,
} from './governor-power.ts'
import {findVacancyStartDate, type PositionHoldingPeriod} from './occupancy.ts'
import {positions} from './position.store.ts'
import {formatLevelRange, positionPath, positionsPath} from './position.ts'
import {formatWorksElsewhereNote, occupancyBadge, resolvePositionOccupancy} from './position-list.page.ts'
import type {PositionHolder} from './read-positions.ts'
import type {PositionColumns, PositionStateTable, PositionTable} from './tables.ts'

type Named = {id: string; title: string; firstName: string; surname: string; positionLevel: string | null}

type PositionPageData = {
  row: PositionTable
  holders: PositionHolder[]
  holdings: PositionHoldingPeriod[]
  promisedFrom: string | null
  officials: ReadonlyMap<string, Named>
  states: PositionStateTable[]
  directory: UnitDirectory
  history: RecordTimeline
}

/** The page of a post: its holder, its values, its history, and what the governor may do about its holder. */
export function positionPage(read: PositionPageData, {ability, lang, today, t}: PageViewerContext) {
  const {row, holders, holdings, promisedFrom, directory, states, history} = read
  const path = positionPath(row.id)
  const canEdit = row.abolishedOn === null && can(ability, 'edit', 'Position', row)
  const since = findVacancyStartDate(holdings, today)
  const link = (verb: string, icon: string) => ({label: t(`position.verb.${verb}`), href: `${path}/${verb}`, icon})
  return {
    ...pageHead(`${row.number} ${row.title}`, {label: t('position.many'), href: positionsPath}),
    id: row.id,
    state:
      row.abolishedOn === null
        ? occupancyBadge(resolvePositionOccupancy({row, isOccupied: holders.length > 0}), t)
        : {tone: 'neutral', label: t('position.abolished')},
    lead: [row.kind, row.positionType, formatLevelRange(row), directory.get(row.unitId)?.label]
      .filter(Boolean)
      .join(' · '),
    change: canEdit ? `${path}/change` : null,
    menu: canEdit ? [link(row.frozen === 1 ? 'release' : 'freeze', 'lock'), link('abolition', 'trash')] : [],
    holders: holders.map(({official, unitId}) => ({
      name: official ? fullName(official) : t('position.holderUnseen'),
      href: official ? officialPath(official.id) : null,
      elsewhere: unitId === row.unitId ? null : formatWorksElsewhereNote(directory.get(unitId)?.label, t),
    })),
    nobody:
      holders.length > 0
        ? null
        : since === null
          ? t('position.neverHeld')
          : t('position.vacantSince', {since: formatDay(since, lang, 'long')}),
    promised: promisedFrom && t('position.promisedFrom', {day: promisedFrom}),
    appoint:
      canEdit && !promisedFrom && holders.length === 0 && row.frozen === 0 && canSome(ability, 'draft', 'Order')
        ? `${appointNewcomerPath}?position=${row.id}`
        : null,
    shared: holders.length > 1 ? t('position.shared', {count: holders.length}) : null,
    facts: factsOf(row, directory, t),
    power: describeGovernorPower(row, holders, t),
    past: [...holdings].reverse().map(({officialId, from, to}) => {
      const official = read.officials.get(officialId)
      return {
        name: official ? fullName(official) : t('position.holderUnseen'),
        href: official ? officialPath(official.id) : null,
        from: from === null ? t('position.longSince') : formatDay(from, lang, 'short'),
        to: to === null ? t('position.untilNow') : formatDay(to, lang, 'short'),
      }
    }),
    states: states.map((state, at) => ({
      since: state.validFrom === null ? t('position.longSince') : formatDay(state.validFrom, lang, 'short'),
      said: describeStateChanges(state, states[at + 1], directory, t),
      reason: state.reason,
      by: state.recordedByName,
    })),
    mistake: states[0]?.validFrom && can(ability, 'edit', 'Position', row) ? `${path}/mistake` : null,
    ...toHistoryViewModel(history),
  }
}

const displayedPositionFields = [
  'number',
  'title',
  'positionType',
  'levelLow',
  'levelHigh',
  'unitId',
  'ministry',
  'department',
  'administration',
  'registerKeeper',
  'payer',
] as const

function shownValue(
  row: PositionColumns,
  field: (typeof displayedPositionFields)[number],
  directory: UnitDirectory,
  t: Translate,
) {
  if (field === 'unitId') return directory.get(row.unitId)?.label ?? null
  if (field === 'administration') return t(`position.administration.${row.administration ?? 'unknown'}`)
  return row[field]
}

const factsOf = (row: PositionTable, directory: UnitDirectory, t: Translate) =>
  displayedPositionFields
    .filter((field) => row[field] !== null || field === 'administration')
    .map((field) =>
      fact(t(`position.field.${field}`), shownValue(row, field, directory, t), {
        href: field === 'unitId' ? `${unitsPath}/${row.unitId}` : null,
      }),
    )

/** Describes how one version in a position's history differs from the previous version. */
function describeStateChanges(
  state: PositionStateTable,
  before: PositionStateTable | undefined,
  directory: UnitDirectory,
  t: Translate,
) {
  if (!before) return [t('position.firstState')]
  const changed = displayedPositionFields
    .filter((field) => state[field] !== before[field])
    .map(
      (field) => `${t(`position.field.${field}`)}${t('layout.colon')}${shownValue(state, field, directory, t) ?? '-'}`,
    )
  if (state.frozen !== before.frozen)
    changed.push(t(state.frozen === 1 ? 'position.wasFrozen' : 'position.wasReleased'))
  if (state.abolished !== before.abolished) changed.push(t('position.abolished'))
  return changed
}

/**
 * Describes the governor's authority over the position's holder, using the holder's level if known and otherwise the
 * position's range of levels.
 */
function describeGovernorPower(row: PositionTable, holders: PositionHolder[], t: Translate) {
  const level = holders[0]?.official?.positionLevel ?? null
  const power = level === null ? getGovernorAuthorityForLevelRange(row) : getGovernorAuthority({...row, level})
  return governorAuthorityAreas.map((act) =>
    fact(t(`position.governor.${act}`), t(`position.power.${power?.[act] ?? 'unknown'}`)),
  )
}

/**
 * Builds the personnel file's panel about the official's numbered position and the governor's authority over them. It
 * is omitted for former staff, and for users who may not see the service history.
 */
export async function officialPositionPanel(
  {db, clock}: Pick<Deps, 'db' | 'clock'>,
  {ability}: Pick<Caller, 'ability'>,
  row: OfficialRow,
  lang: Lang,
): Promise<Panel[]> {
  if (row.status === leftServiceStatus || !can(ability, 'read', 'Official', row, 'enteredOn')) return []
  const t = translator(lang)
  const post = row.positionId === null ? undefined : await positions.one(db, ability, row.positionId)
  const directory = await unitDirectory(db)
  const unitOf = (id: string) => directory.get(id)?.label ?? t('position.otherUnit')
  const administration = (await ownAdministration(db, row.id, clock.today())) ?? post?.administration ?? null
  const params = {
    kind: row.personnelType,
    positionType: row.positionType,
    level: row.positionLevel,
    administration,
  }
  const power = getGovernorAuthority(params)
  const acts = governorAuthorityAreas.map((act) =>
    fact(t(`position.governor.${act}`), t(`position.power.${power?.[act] ?? 'unknown'}`)),
  )
  const elsewhere = post && post.unitId !== row.unitId ? {post: unitOf(post.unitId), work: unitOf(row.unitId)} : null
  const model = {
    post: post ? {href: positionPath(post.id), label: `${post.number} ${post.title}`} : null,
    unlinked:
      post || row.positionNumber === null ? null : t('position.ofOfficial.unlinked', {number: row.positionNumber}),
    elsewhere: elsewhere && t('position.ofOfficial.elsewhere', elsewhere),
    ground: t(`position.ground.${getGovernorAuthorityReasonKey(params)}`),
    acts,
  }
  return [{view: 'personnel/position/_of-official', model, tab: 'orders'}]
}

/**
 * Reads the administration (central or provincial) recorded in the official's own file, which takes precedence over the
 * position's.
 */
async function ownAdministration(db: Deps['db'], officialId: string, today: string): Promise<string | null> {
  const current = (await listOfficialEntries(db, officialId, ['belonging'])).filter(
    ({supersededAt, validFrom, validTo}) =>
      supersededAt === null && (validFrom ?? '') <= today && (validTo === null || validTo >= today),
  )
  const last = current.sort((a, b) => (a.validFrom ?? '').localeCompare(b.validFrom ?? '')).at(-1)
  const own = last?.details.administration
  return typeof own === 'string' && own !== '' ? own : null
}
