import {defineInvariant} from '#core'
import {type RequestTable, requestSubject} from './request.ts'

/** A request is received before it is answered. */
export const requestDateOrder = defineInvariant({
  name: 'privacy.request',
  record: requestSubject,
  table: 'dataRequest',
  correctedBy: 'redate',
  check({receivedOn, answeredOn}: Pick<RequestTable, 'receivedOn' | 'answeredOn'>) {
    if (!answeredOn || receivedOn <= answeredOn) return []
    const message = {key: 'dataRequest.problem.afterAnswer', values: {receivedOn, answeredOn}}
    return [{field: ['answeredOn', 'receivedOn'], message}]
  },
})
