import test from 'ava'
import {buildSummaryTask, buildTaskQueue} from '#services/tasks'

const item = (id: number) => ({about: {key: 'about', values: {id}}, form: `/links/${id}`})

test('a record that belongs to two task groups, such as reminded and overdue, appears once in the work queue under the more urgent group', (t) => {
  const queue = buildTaskQueue(
    [
      ...buildSummaryTask('reminded', 2, '/links', {items: [item(1), item(2)]}),
      ...buildSummaryTask('overdue', 1, '/links', {items: [item(1)], dueOn: '2027-01-10'}),
    ],
    '2027-01-15',
  )
  t.deepEqual(
    queue.map(({label, form}) => `${label.key} ${form}`),
    ['overdue /links/1', 'reminded /links/2'],
  )
})
