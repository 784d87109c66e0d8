// The rows of a form that state when each agency of a round is visited. They are keyed by the agency's unit ID.

import type {Translate} from '#core'
import type {Message} from '#lib'
import {field, type Input, rowField} from '#web'
import {buildFieldError} from '#web/fields'
import type {DateSpan} from '../../planning/schedule/working-time.ts'
import type {FieldGrid} from '../stage/stage-form.ts'
import type {EngagementAgency} from './engagement-agency.ts'
import {listVisitsOutside} from './visit-dates.ts'

export type VisitedAgency = Pick<EngagementAgency, 'agencyId' | 'agencyName' | 'fromDay' | 'toDay'>

const buildRows = (agencies: readonly VisitedAgency[]) =>
  field.rows({
    keys: agencies.map(({agencyId}) => agencyId),
    fieldsOf(key) {
      const values = {agency: agencies.find(({agencyId}) => agencyId === key)?.agencyName ?? ''}
      return {
        visitFrom: field.plannedDay({label: 'engagementAgency.field.visitFrom', values, optional: true}),
        visitTo: field.plannedDay({label: 'engagementAgency.field.visitTo', values, optional: true}),
      }
    },
  })

export const visitFields = {visits: buildRows([])}
export type VisitRows = Input<typeof visitFields>['visits']

/** A single agency has no dates but those of the audit. */
const ifSeveral = (agencies: readonly VisitedAgency[]) => (agencies.length > 1 ? agencies : [])

export const adaptVisitFields = (agencies: readonly VisitedAgency[]) => ({visits: buildRows(ifSeveral(agencies))})

export const readVisitValues = (agencies: readonly VisitedAgency[]) =>
  Object.fromEntries(
    agencies.flatMap(({agencyId, fromDay, toDay}) => [
      [rowField('visitFrom', agencyId), fromDay],
      [rowField('visitTo', agencyId), toDay],
    ]),
  )

export const buildVisitsGrid = (agencies: readonly VisitedAgency[], t: Translate): FieldGrid => ({
  head: [t('audit.agency'), t('engagementAgency.head.from'), t('engagementAgency.head.to')],
  rows: ifSeveral(agencies).map(({agencyId, agencyName}) => ({
    label: agencyName,
    fields: [rowField('visitFrom', agencyId), rowField('visitTo', agencyId)],
  })),
})

export const validateVisits = (visits: VisitRows = []) =>
  visits.flatMap(({key, visitFrom, visitTo}) => {
    if (visitTo && visitFrom === null) return buildFieldError(rowField('visitFrom', key), 'form.required')
    const isReversed = visitFrom && visitTo && visitTo < visitFrom
    return isReversed ? buildFieldError(rowField('visitTo', key), 'audit.problem.endsBeforeItBegins') : []
  })

/** A visit without a last date takes one day. */
export const toVisitDates = ({visitFrom, visitTo}: VisitRows[number]) => ({
  fromDay: visitFrom,
  toDay: visitTo ?? visitFrom,
})

/** Asks about the visits that lie outside the period of the whole audit. */
export function askAboutVisitsOutside(
  agencies: readonly VisitedAgency[],
  visits: VisitRows,
  span: DateSpan | null,
): Message[] {
  const typed = agencies.flatMap((agency) =>
    visits.filter(({key}) => key === agency.agencyId).map((visit) => ({...agency, ...toVisitDates(visit)})),
  )
  const names = listVisitsOutside(typed, span).map(({agencyName}) => agencyName)
  return span && names.length > 0
    ? [{key: 'engagementAgency.outside', values: {...span, agencies: names.join(', ')}}]
    : []
}
