// The list of the reader's own jobs, newest first.
import {idPattern} from '#lib'
import {defineList, instantValues} from '#services/lists'
import {jobRow} from './job.page.ts'
import {listOwnJobs} from './job-list.store.ts'

type ListedJob = ReturnType<typeof jobRow>

export const jobList = defineList<ListedJob>({
  path: '/jobs',
  title: 'job.list',
  allows: () => true,
  isGrouped: false,
  exports: false,
  open: ({deps, ability, lang, t}) => ({
    columns: [
      {name: 'title', label: t('job.title'), value: (job) => job.title},
      {name: 'state', label: t('job.stateHead'), value: (job) => job.state.label, tone: (job) => job.state.tone},
      {
        name: 'percent',
        label: t('job.progress'),
        kind: 'number',
        value: (job) => job.percent,
        format: (percent) => `${percent}%`,
      },
      {name: 'createdAt', label: t('job.askedAt'), ...instantValues((job: ListedJob) => job.createdAt, lang)},
      {
        name: 'finishedAt',
        label: t('job.finishedAt'),
        ...instantValues((job: ListedJob) => job.finishedAt, lang),
        unrecordedLabel: t('job.notYet'),
      },
    ],
    async readPage({before = ''}, limit) {
      const found = await listOwnJobs(deps.db, ability, idPattern.test(before) ? before : null, limit + 1)
      const rows = found.slice(0, limit).map((job) => jobRow(job, t))
      const last = found.length > limit ? rows.at(-1) : undefined
      return {rows, next: last ? {before: last.id} : null}
    },
    href: (job) => job.href,
    page: () => ({lead: t('job.lead'), empty: {why: t('job.none'), todo: t('job.noneWhy')}}),
  }),
})
