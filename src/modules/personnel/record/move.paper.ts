// The extra section of a personnel record printout for an official's new office: the move order, length of service and
// leave.
import {type Deps, translator} from '#core'
import {orNotFound} from '#lib'
import {addDays, type Day, fiscalYearOf, formatDay, formatNumber} from '#thai'
import {calculateLeaveBalance, calculateVacationEntitlement, calculateYearEndVacationLeft} from '../leave/balance.ts'
import {type LeaveLaw, loadLeaveLaw} from '../leave/law.ts'
import {listFiscalHalfYears} from '../leave/leave.ts'
import {formatLeaveFigure, halfYearLeaveColumns} from '../leave/people.page.ts'
import {loadOfficialLeaveProfiles} from '../leave/person.store.ts'
import {calculatePersonHalfYearLeave, listLeaveInFiscalYear, type OfficialLeaveProfile} from '../leave/person.ts'
import {calculateLeaveYearFigures, calculateYearVacation, leaveYearColumns} from '../leave/year-figures.ts'
import {findOngoingServiceBreak} from '../official/tenure/index.ts'
import type {PersonnelFileOrder} from '../order/list/list.official.ts'
import {formatOrderNumber} from '../order/order.ts'
import {isUncancelledTransferOut} from './official-record.ts'

const t = translator('th')

const fact = (label: string, value: string | null | undefined) => ({
  label: t(label),
  value: value || t('official.move.notRecorded'),
})

/**
 * Builds the section for a pending move order, or else for the move from which the official has not returned.
 * @throws Refusal `not-found` if there is no such move
 */
export async function buildTransferOutSection(deps: Deps, id: string, orders: readonly PersonnelFileOrder[]) {
  const person = orNotFound((await loadOfficialLeaveProfiles(deps.db, [id])).get(id))
  const away = findOngoingServiceBreak(person.elsewhere ?? [])
  const order = orders
    .map(({order}) => order)
    .find((each) => isUncancelledTransferOut(each) && (each.state === 'in-force' || each.effectiveOn === away?.from))
  const on = order?.effectiveOn ?? orNotFound(away).from
  const here = {...person, elsewhere: person.elsewhere?.filter((each) => each !== away) ?? []}
  return {
    facts: [
      fact('official.move.to', order?.otherOffice),
      fact('official.move.on', on && formatDay(on, 'th', 'long')),
      fact('official.move.order', order && `${order.issuer} ที่ ${formatOrderNumber(order)}`),
      fact('official.move.servingSince', formatDay(person.servingSince, 'th', 'long')),
    ],
    leave: on === null ? [] : leaveUntil(here, addDays(on, -1), await loadLeaveLaw(deps, deps.db)),
  }
}

/**
 * Formats the remaining vacation as the leave page does: net of pending requests, and with a note if the records are
 * incomplete.
 */
function vacationText(person: OfficialLeaveProfile, year: number, law: LeaveLaw): string {
  const {min, max} = calculateYearEndVacationLeft(person, year, law)
  if (min === max) return formatNumber(min)
  const {left, days, isWhole} = calculateLeaveBalance(person, 'vacation', year, law)
  const doubts = [max === Infinity && t('leave.left.unrecorded', {days}), !isWhole && t('leave.left.atLeast')]
  return [formatNumber(left), ...doubts].filter(Boolean).join(' · ')
}

/**
 * Summarises the fiscal year's leave up to the official's last day in the province. Leave booked for later dates is not
 * counted.
 */
function leaveUntil(all: OfficialLeaveProfile, lastDay: Day, law: LeaveLaw) {
  const leaves = all.leaves
    .filter(({fromDay}) => fromDay <= lastDay)
    .map((leave) => (leave.toDay > lastDay ? {...leave, toDay: lastDay, endsAtNoon: 0} : leave))
  const person = {...all, leaves}
  const year = fiscalYearOf(lastDay)
  const ofYear = {...calculateLeaveYearFigures(person, year, law), ...calculateYearVacation(person, year, law)}
  const figure = (name: string) =>
    name === 'left' ? vacationText(person, year, law) : formatLeaveFigure(ofYear, name, t)
  const carried =
    fiscalYearOf(addDays(lastDay, 1)) > year ? calculateVacationEntitlement(person, year + 1, law).carried : null
  const open = listLeaveInFiscalYear(all, year).filter(({state, toDay}) => state !== 'approved' || toDay > lastDay)
  const halves = listFiscalHalfYears(year).filter(({from}) => from <= lastDay)
  return [
    {
      heading: t('official.move.year', {year}),
      facts: [
        ...leaveYearColumns.map((name) => fact(`leave.year.${name}`, figure(name))),
        ...(carried === null ? [] : [fact('official.move.carried', formatNumber(carried))]),
        ...open.map(({kind, state, fromDay, toDay}) =>
          fact(
            state === 'approved' ? 'official.move.booked' : 'official.move.pending',
            t(toDay > lastDay ? 'official.move.notCounted' : 'official.move.counted', {kind, fromDay, toDay}),
          ),
        ),
      ],
    },
    ...halves.map((half) => {
      const figures = calculatePersonHalfYearLeave(person, half, law.calendar)
      return {
        heading: t('official.move.half', {from: half.from, to: half.to < lastDay ? half.to : lastDay}),
        facts: halfYearLeaveColumns.map((name) =>
          fact(`leaveTotal.column.${name}`, formatLeaveFigure(figures, name, t)),
        ),
      }
    }),
  ]
}
