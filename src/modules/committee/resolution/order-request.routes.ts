import type {Deps} from '#core'
import {orderActions} from '#modules/personnel'
import {createRecordByIdLoader, field, formGroup, type Routes} from '#web'
import {buildFieldError} from '#web/fields'
import {agendaItemPath} from '../agenda/agenda-item.ts'
import type {ResolutionTable} from '../tables.ts'
import {orderRequestPath, setResolutionOrderKind} from './order-request.ts'
import {resolutions} from './resolution.store.ts'

export function orderRequestRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<ResolutionTable>(router, deps, {
    messages: 'resolutions',
    keyOf: (name) => `resolutions.${name}`,
    load: createRecordByIdLoader(deps, resolutions, 'edit'),
    above: ({itemId, meetingId}, t) => [{label: t('resolution.one'), href: agendaItemPath({id: itemId, meetingId})}],
  })
  form('order', {
    path: orderRequestPath(':id'),
    fields: {
      orderKind: field.select(orderActions, 'order.kind', {
        label: 'order.kindTitle',
        blank: 'resolutions.order.none',
        optional: true,
      }),
    },
    values: (resolution) => resolution,
    // The empty choice withdraws a request, so it is offered only once there is one.
    widgets: ({orderKind}) => (orderKind ? {} : {orderKind: {blank: 'form.choose', optional: false}}),
    check: (input, {orderKind}) =>
      orderKind || input.orderKind !== null ? [] : [buildFieldError('orderKind', 'form.choiceRequired')],
    run: (tx, {id}, {orderKind}) => setResolutionOrderKind(tx, id, orderKind),
  })
}
