// The records that the reader was recently reminded of and still has to act on.
import {defineList, type List, type ListRequest, notApplicable} from '#services/lists'
import {listOpenReminders} from './reminder.tasks.ts'
import {reminderDays, remindersPath} from './reminder.ts'

async function readReminders(request: ListRequest) {
  const open = await listOpenReminders(request.deps, request)
  return Promise.all(
    open.map(async ({id, sentOn, senderName, kind, record}) => ({
      id,
      sentOn,
      senderName,
      ...(await kind.describe(record, request)),
    })),
  )
}

export const reminderList = defineList<Awaited<ReturnType<typeof readReminders>>[number]>({
  path: remindersPath,
  title: 'reminder.many',
  allows: () => true,
  isGrouped: false,
  exports: false,
  async open(request) {
    const {t} = request
    return {
      columns: [
        {
          name: 'name',
          label: t('reminder.record'),
          value: (row) => row.name ?? t('reminder.secret'),
          sortOnly: true,
          width: 'widest',
        },
        {
          name: 'dueOn',
          label: t('reminder.dueOn'),
          kind: 'day',
          value: (row) => row.dueOn ?? notApplicable,
          notApplicableLabel: t('reminder.noDueDay'),
        },
        {name: 'sender', label: t('reminder.sender'), value: (row) => row.senderName},
        {name: 'sentOn', label: t('reminder.sentOn'), kind: 'day', value: (row) => row.sentOn},
      ],
      readAll: () => readReminders(request),
      href: (row) => row.href,
      page: () => ({
        above: [{label: t('layout.today'), href: '/'}],
        lead: t('reminder.lead', {days: reminderDays}),
        empty: {why: t('reminder.none')},
      }),
    }
  },
})

export const lists: List[] = [reminderList]
