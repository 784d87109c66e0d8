import {can} from '#core'
import {type PersonalReader, pageHead} from '#web'
import {above, type FileRead, mayWork} from '../programme/programme-reading.ts'
import {formatHours, formatWorkDays, hoursPath, isRemovable, workedBy} from './work-hours.ts'

export function hoursPage({engagement, file}: FileRead, reader: PersonalReader) {
  const {ability, actor, today, t} = reader
  const works = mayWork(file, reader)
  const leads = can(ability, 'lead', 'Engagement', engagement)
  const base = hoursPath(engagement.id)
  const rows = [...file.small.hours].sort((a, b) => ((a.fromDay ?? '') < (b.fromDay ?? '') ? 1 : -1))
  const minutes = rows.reduce((sum, {amount}) => sum + Number(amount ?? 0), 0)
  return {
    ...pageHead(t('programme.hours.title'), ...above(engagement, t)),
    lead: t('programme.hours.lead', {
      hours: formatHours(minutes),
      days: formatWorkDays(minutes),
      planned: engagement.personDays,
    }),
    add: works ? `${base}/new` : null,
    people: workedBy(file.small).map(({name, minutes: own, plannedDays}) => ({
      name,
      hours: formatHours(own),
      days: formatWorkDays(own),
      planned: plannedDays,
    })),
    items: rows.map((row) => ({
      id: row.id,
      workedOn: row.fromDay,
      name: row.whoName,
      hours: formatHours(Number(row.amount ?? 0)),
      what: row.words,
      removal:
        works && (leads || row.who === actor.officialId) && isRemovable(row.fromDay ?? '', today)
          ? `${base}/${row.id}/removal`
          : null,
    })),
    next: null,
    total: rows.length,
    empty: {
      why: t('programme.hours.none'),
      todo: null,
      action: works ? {label: t('programme.hours.new.title'), href: `${base}/new`} : null,
    },
  }
}
