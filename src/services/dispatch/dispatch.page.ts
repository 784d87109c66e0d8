// The delivery history on a record's page, and failed deliveries on the sender's home page.
import {type Translate, translator} from '#core'
import {addMs} from '#lib'
import {findReadableRecordIds} from '#services/history'
import type {TaskLoader} from '#services/tasks'
import {bangkokDay} from '#thai'
import {callout, type PanelLoader} from '#web'
import {
  type Delivery,
  getDeliveryStatus,
  isQueuedOrSent,
  listRecordDeliveries,
  listUndeliveredDispatches,
} from './dispatch.store.ts'
import {dispatchPath, dispatchWithdrawalPath, type OutgoingDocument} from './dispatch.ts'
import {listOutgoingDocuments} from './outgoing.ts'

const tones = {waiting: 'info', sent: 'good', failed: 'attention', withdrawn: 'neutral'}

export const isDeliveryOfEdition = (delivery: Delivery, {label, edition}: OutgoingDocument): boolean =>
  delivery.label === label && delivery.edition === edition

/** The last mail to each recipient of a document. */
export const listLatestDeliveryPerRecipient = (
  deliveries: readonly Delivery[],
  {name}: OutgoingDocument,
): Delivery[] => [
  ...new Map(
    deliveries
      .filter(({paper}) => paper === name)
      .map((delivery) => [delivery.accountId ?? delivery.recipient, delivery]),
  ).values(),
]

export function deliveryRow(delivery: Delivery, t: Translate) {
  const {recipient, label, edition, recordedByName: sender, recordedAt: at, why, endedAt} = delivery
  const state = getDeliveryStatus(delivery)
  const trouble = state === 'failed' ? (why === 'refused' ? 'refused' : 'other') : state === 'waiting' && why && 'again'
  return {
    recipient,
    state,
    badge: {tone: tones[state], label: t(`dispatch.state.${state}`)},
    by: t('dispatch.by', {label, edition, sender, at}),
    note: trouble
      ? t(`dispatch.why.${trouble}`)
      : state === 'sent' && endedAt
        ? t('dispatch.takenAt', {at: endedAt})
        : null,
    withdraw:
      state === 'waiting' || state === 'failed'
        ? dispatchWithdrawalPath({subject: delivery.subject, id: delivery.subjectId}, delivery.id)
        : null,
  }
}

export const dispatchPanels: PanelLoader = async (deps, caller, of, lang) => {
  const [all, deliveries] = await Promise.all([
    listOutgoingDocuments(deps, caller, of),
    listRecordDeliveries(deps.db, of),
  ])
  const documents = all.filter(({over, name}) => !over || deliveries.some(({paper}) => paper === name))
  if (documents.length === 0) return []
  const t = translator(lang)
  const rows = documents.map((paper) => {
    const last = listLatestDeliveryPerRecipient(deliveries, paper)
    const behind = last.filter((delivery) => isQueuedOrSent(delivery) && !isDeliveryOfEdition(delivery, paper)).length
    const sent = last.filter(
      (delivery) => getDeliveryStatus(delivery) === 'sent' && isDeliveryOfEdition(delivery, paper),
    ).length
    return {
      label: paper.label,
      secret: paper.secret ?? false,
      href: paper.secret || paper.over ? null : dispatchPath(of, paper.name),
      behind: behind > 0 && !paper.over ? callout('attention', null, t('dispatch.behind', {behind})) : null,
      ways: last.map((delivery) => deliveryRow(delivery, t)),
      summary: t('dispatch.summary', {count: last.length, sent}),
      open: last.length <= 3 || last.some((delivery) => getDeliveryStatus(delivery) === 'failed'),
    }
  })
  return [{view: 'dispatch/_panel', model: {papers: rows}}]
}

const shownForMs = 14 * 86_400_000
const delayWarningMs = 3_600_000

/** Tasks for the sender's mail that failed, or has waited for an hour. */
export const listUndeliveredEmailTasks: TaskLoader = async ({db, clock, modules}, {actor, ability}) => {
  const ago = (ms: number) => addMs(clock.now(), -ms)
  const deliveries = (await listUndeliveredDispatches(db, {senderId: actor.accountId, since: ago(shownForMs)})).filter(
    (delivery) =>
      getDeliveryStatus(delivery) === 'failed' ||
      (getDeliveryStatus(delivery) === 'waiting' && delivery.recordedAt < ago(delayWarningMs)),
  )
  const readable = await findReadableRecordIds({db, modules}, ability, deliveries)
  const stillReadable = deliveries.filter(({subjectId}) => readable.has(subjectId))
  return [...Map.groupBy(stillReadable, ({href}) => href)].map(([href, some]) => ({
    label: {
      key: `dispatch.task.${some.some((delivery) => getDeliveryStatus(delivery) === 'failed') ? 'failed' : 'waiting'}`,
    },
    about: {key: 'dispatch.task.about', values: {label: some[0]?.label ?? '', count: some.length}},
    href: `${href}#dispatch`,
    cameOn: bangkokDay(some[0]?.recordedAt ?? clock.now()),
  }))
}
