// A user's pending tasks for data subject requests and data breaches.
import {type Caller, can, canSome, type Deps} from '#core'
import type {Task} from '#services/tasks'
import {bangkokDay} from '#thai'
import {breaches} from './breach/breach.store.ts'
import {breachPath, breachSubject, listPendingBreachNotices} from './breach/breach.ts'
import {listOpenDataRequests} from './request/request.store.ts'
import {dataRequestPath, isDataCopyDownloadable, requestSubject} from './request/request.ts'

export async function privacyTasks({db, clock}: Deps, {ability}: Caller): Promise<Task[]> {
  const [openRequests, breached] = await Promise.all([
    canSome(ability, 'know', requestSubject) ? listOpenDataRequests(db, ability) : [],
    canSome(ability, 'edit', breachSubject) ? breaches.all(db, ability).where('risk', '<>', 'none').execute() : [],
  ])
  return [
    ...openRequests.flatMap((row) => {
      const action = row.state === 'waiting' ? 'answer' : isDataCopyDownloadable(row, clock.today()) && 'copy'
      if (!action || !can(ability, action, requestSubject, row)) return []
      const about = {key: 'privacy.about', values: {name: row.applicant}}
      return {
        label: {key: `dataRequest.task.${action}`},
        about,
        href: dataRequestPath(row.id),
        ...(action === 'answer' && {kind: 'request' as const, form: `${dataRequestPath(row.id)}/answer`}),
        dueOn: action === 'answer' ? row.dueOn : null,
        cameOn: row.answeredOn ?? row.receivedOn,
      }
    }),
    ...breached.flatMap((row) =>
      listPendingBreachNotices(row).map((what) => ({
        label: {key: `dataBreach.task.${what}`, values: {at: row.dueAt}},
        about: {key: 'privacy.about', values: {name: row.title}},
        href: breachPath(row.id),
        form: `${breachPath(row.id)}/${what}`,
        dueOn: bangkokDay(row.dueAt),
      })),
    ),
  ]
}
