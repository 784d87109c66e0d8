import {can, type Translate} from '#core'
import {type History, historyModel} from '#services/history'
import {formatDay, fullName} from '#thai'
import {fact, type PageReader, pageHead} from '#web'
import {officialPath} from '../official/official.ts'
import {unitsPath} from '../unit/unit.ts'
import type {Directory} from '../unit/unit-directory.ts'
import {governorActs, governorPower, governorPowerOver} from './governor-power.ts'
import {type Holding, vacantSince} from './occupancy.ts'
import {levelsName, positionPath, positionsPath} from './position.ts'
import {elsewhereOf, occupancyOf, stateBadge} from './position-list.page.ts'
import type {Holder} from './read-positions.ts'
import type {PositionColumns, PositionStateTable, PositionTable} from './tables.ts'

type Named = {id: string; title: string; firstName: string; surname: string; positionLevel: string | null}

export type PositionRead = {
  row: PositionTable
  holders: Holder[]
  holdings: Holding[]
  officials: ReadonlyMap<string, Named>
  states: PositionStateTable[]
  directory: Directory
  history: History
}

/** The page of a post: its holder, its values, its history, and what the governor may do about its holder. */
export function positionPage(read: PositionRead, {ability, lang, today, t}: PageReader) {
  const {row, holders, holdings, directory, states, history} = read
  const path = positionPath(row.id)
  const canEdit = row.abolishedOn === null && can(ability, 'edit', 'Position', row)
  const since = vacantSince(holdings, today)
  const link = (verb: string, icon: string) => ({label: t(`position.verb.${verb}`), href: `${path}/${verb}`, icon})
  return {
    ...pageHead(`${row.number} ${row.title}`, {label: t('position.many'), href: positionsPath}),
    id: row.id,
    state:
      row.abolishedOn === null
        ? stateBadge(occupancyOf({row, holders}), t)
        : {tone: 'neutral', label: t('position.abolished')},
    lead: [row.kind, row.positionType, levelsName(row), directory.get(row.unitId)?.label].filter(Boolean).join(' · '),
    change: canEdit ? `${path}/change` : null,
    menu: canEdit ? [link(row.frozen === 1 ? 'release' : 'freeze', 'lock'), link('abolition', 'trash')] : [],
    holders: holders.map(({official, unitId}) => ({
      name: official ? fullName(official) : t('position.holderUnseen'),
      href: official ? officialPath(official.id) : null,
      elsewhere: unitId === row.unitId ? null : elsewhereOf(directory.get(unitId)?.label, t),
    })),
    nobody:
      holders.length > 0
        ? null
        : since === null
          ? t('position.neverHeld')
          : t('position.vacantSince', {since: formatDay(since, lang, 'long')}),
    shared: holders.length > 1 ? t('position.shared', {count: holders.length}) : null,
    facts: factsOf(row, directory, t),
    power: powerOf(row, holders, t),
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
      said: payloadOf(state, states[at + 1], directory, t),
      reason: state.reason,
      by: state.recordedByName,
    })),
    mistake: states[0]?.validFrom && can(ability, 'edit', 'Position', row) ? `${path}/mistake` : null,
    ...historyModel(history),
  }
}

export const shownFields = [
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

function shownValue(row: PositionColumns, field: (typeof shownFields)[number], directory: Directory, t: Translate) {
  if (field === 'unitId') return directory.get(row.unitId)?.label ?? null
  if (field === 'administration') return t(`position.administration.${row.administration ?? 'unknown'}`)
  return row[field]
}

const factsOf = (row: PositionTable, directory: Directory, t: Translate) =>
  shownFields
    .filter((field) => row[field] !== null || field === 'administration')
    .map((field) =>
      fact(t(`position.field.${field}`), shownValue(row, field, directory, t), {
        href: field === 'unitId' ? `${unitsPath}/${row.unitId}` : null,
      }),
    )

/** What a state changed from the one before it. */
function payloadOf(
  state: PositionStateTable,
  before: PositionStateTable | undefined,
  directory: Directory,
  t: Translate,
) {
  if (!before) return [t('position.firstState')]
  const changed = shownFields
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
 * Follows the holder's own level if he is known, otherwise the range of the post. The words are null if it cannot be
 * decided.
 */
function powerOf(row: PositionTable, holders: Holder[], t: Translate) {
  const level = holders[0]?.official?.positionLevel ?? null
  const power = level === null ? governorPowerOver(row) : governorPower({...row, level})
  return governorActs.map((act) =>
    fact(t(`position.governor.${act}`), t(`position.power.${power?.[act] ?? 'unknown'}`)),
  )
}
