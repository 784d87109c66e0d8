import type {Deps} from '#core'
import {conflict, notFound} from '#lib'
import {showDocument} from '#services/documents'
import type {Ctx, Routes} from '#web'
import {buildSecretEnclosureSheet} from '../meeting/agenda.paper.ts'
import {isMeetingOver} from '../meeting/meeting.ts'
import {buildMemberSelectOptions} from '../meeting/meeting-reading.ts'
import {listSeatsOnDate} from '../meeting/seat.store.ts'
import {paperCopyCorrectionFields, paperCopyHandoutFields, paperCopyReturnFields} from './agenda-item.fields.ts'
import {listAgendaItemPositions} from './agenda-item.store.ts'
import {numberAgendaItems} from './agenda-item.ts'
import {formatSecretDocumentTitle} from './download-name.ts'
import {correctItemCopy, issueItemCopies, recordItemCopyReturns} from './item-copy.actions.ts'
import {listItemCopies} from './item-copy.store.ts'
import {isCopyUnreturned, itemCopiesPath, listMembersEligibleForSecretCopy} from './item-copy.ts'
import {createAgendaItemFormGroup, loadEditableAgendaItem} from './item-reading.ts'
import {listItemRecusals} from './recusal.store.ts'

const path = itemCopiesPath({meetingId: ':id', id: ':item'})

export function itemCopyRoutes(router: Routes, deps: Deps): void {
  const form = createAgendaItemFormGroup(router, deps, 'agenda.copy')
  form('give', {
    path,
    requireOpen({row, item}) {
      if (isMeetingOver(row)) throw conflict('meeting.problem.over')
      if (item.secrecy === 'open') throw conflict('agenda.copy.notSecret')
    },
    fields: paperCopyHandoutFields,
    async widgets({row, item}) {
      const seats = await listSeatsOnDate(deps.db, row.committeeId, row.heldOn)
      const eligible = listMembersEligibleForSecretCopy(
        seats,
        await listItemCopies(deps.db, item.id),
        await listItemRecusals(deps.db, [item.id]),
      )
      return {memberIds: {options: buildMemberSelectOptions(eligible)}}
    },
    values: () => ({givenOn: deps.clock.today()}),
    run: (tx, {row, item}, input) => issueItemCopies(tx, row.id, item.id, input),
    flash: 'agenda.copy.saidGiven',
  })
  router.get(`${path}/print`, async (ctx) => {
    const {row, item, copies} = await loadItemWithUnreturnedCopies(ctx, deps)
    if (copies.length === 0) throw conflict('agenda.copy.notGiven')
    const number = numberAgendaItems(await listAgendaItemPositions(deps.db, row.id)).get(item.id) ?? ''
    const sheet = buildSecretEnclosureSheet({row, item, number, copies})
    const secretTitle = formatSecretDocumentTitle(number, sheet.secrecy, row)
    await showDocument(ctx, deps, 'committee/agenda/enclosure', {...sheet, secretTitle})
  })
  form('takeBack', {
    path: `${path}/returns`,
    load: (ctx) => loadItemWithUnreturnedCopies(ctx, deps),
    requireOpen({copies}) {
      if (copies.length === 0) throw conflict('agenda.copy.notOut')
    },
    fields: paperCopyReturnFields,
    widgets: ({copies}, t) => ({
      copyIds: {
        options: copies.map(({id, number, memberName: name}) => ({
          value: id,
          label: t('agenda.copy.with', {number, name}),
        })),
      },
    }),
    values: () => ({returnedOn: deps.clock.today()}),
    run: (tx, {row, item}, input) => recordItemCopyReturns(tx, row.id, item.id, input),
    flash: 'agenda.copy.saidReturned',
  })
  form('correction', {
    path: `${path}/:copy/correction`,
    async load(ctx: Ctx) {
      const {row, item} = await loadEditableAgendaItem(ctx, deps)
      const copy = (await listItemCopies(deps.db, item.id)).find(({id}) => id === ctx.params.copy)
      if (!copy) throw notFound()
      return {row, item, copy}
    },
    fields: paperCopyCorrectionFields,
    values: ({copy}) => copy,
    lead: ({copy}) => ({number: copy.number, name: copy.memberName}),
    run: (tx, {copy}, input) => correctItemCopy(tx, copy, input),
  })
}

async function loadItemWithUnreturnedCopies(ctx: Ctx, deps: Deps) {
  const {row, item} = await loadEditableAgendaItem(ctx, deps)
  return {row, item, copies: (await listItemCopies(deps.db, item.id)).filter(isCopyUnreturned)}
}
