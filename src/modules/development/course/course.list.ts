// The courses of the development plans of all years, the latest first.

import {canSome} from '#core'
import {defineList, type ListColumn, notApplicable, translatedCodes} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {developmentRecordKeepingStartSource} from '../records-begin.store.ts'
import {developmentPath} from '../year/year.ts'
import {listCoursesWithAttendance} from './course.store.ts'
import {type Course, courseBadge, coursePath, courseProviders, courseSubject, coursesPath} from './course.ts'

type Row = Course & {went: number}

export const courseList = defineList<Row>({
  path: coursesPath,
  title: 'course.list.title',
  allows: (ability) => canSome(ability, 'read', courseSubject),
  isGrouped: true,
  exports: {allows: (ability) => canSome(ability, 'edit', courseSubject)},
  area: 'people',
  recordsBegin: createStartDateFinder(developmentRecordKeepingStartSource),
  reports: [
    {
      title: 'course.reports.cost',
      query: {'is.state': 'held', countBy: 'startsOn', measure: 'sum:cost'},
      keywords: 'งบฝึกอบรม งบพัฒนาบุคลากร training budget spending',
    },
  ],
  open({deps: {db}, ability, today, t}) {
    const stored = (
      name: 'title' | 'need' | 'provider' | 'organiser' | 'startsOn' | 'hours' | 'places' | 'budget' | 'state',
    ): ListColumn<Row> => ({
      name,
      label: t(`course.field.${name}`),
      value: (row) => row[name],
    })
    const quantity = {kind: 'number', sortOnly: true} as const
    return {
      columns: [
        {...stored('title'), width: 'widest'},
        {...stored('provider'), ...translatedCodes(courseProviders, 'course.provider', t), under: 'title'},
        stored('organiser'),
        stored('need'),
        {...stored('startsOn'), kind: 'day'},
        {...stored('hours'), ...quantity},
        {...stored('places'), ...quantity},
        {
          name: 'went',
          label: t('course.field.went'),
          value: (row) => (row.state === 'held' ? row.went : notApplicable),
          ...quantity,
          summed: true,
        },
        {...stored('budget'), kind: 'money', summed: true},
        {
          name: 'cost',
          label: t('course.field.cost'),
          kind: 'money',
          value: (row) => row.cost ?? (row.state === 'held' ? null : notApplicable),
          summed: true,
        },
        {
          ...stored('state'),
          ...translatedCodes(['planned', 'held', 'cancelled'], 'course.state', t),
          text: (row) => courseBadge(row, today, t).label,
          tone: (row) => courseBadge(row, today, t).tone,
        },
      ],
      shown: ['title', 'provider', 'startsOn', 'went', 'budget', 'cost', 'state'],
      readAll: () => listCoursesWithAttendance(db, ability),
      href: ({id}) => coursePath(id),
      search: {},
      uncounted: {column: 'state', label: t('course.list.uncounted'), test: ({state}) => state === 'cancelled'},
      page: () => ({
        above: [{label: t('development.entry'), href: developmentPath}],
        empty: {why: t('course.list.none')},
      }),
    }
  },
})
