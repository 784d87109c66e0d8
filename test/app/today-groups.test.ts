import test from 'ava'
import {todayPage} from '#app/today.page.ts'
import {anonymousActor, translator} from '#core'
import {buildTaskQueue} from '#services/tasks'

function rowSizes(sharedFields: object): number[] {
  const tasks = ['O1', 'O2', 'O3'].map((code) => ({
    label: {key: 'dutyItem.task', values: {code}},
    href: `/${code}`,
    ...sharedFields,
  }))
  const reader = {actor: anonymousActor, today: '2027-10-05', lang: 'en', t: translator('en')} as const
  return todayPage(
    {tasks, queue: buildTaskQueue(tasks, reader.today), entries: [], openSteps: [], counted: null},
    reader,
  ).headings.flatMap(({rows}) => rows.map(({items}) => items.length))
}

test('tasks with different labels share a row only if they have the same group label', (t) => {
  t.deepEqual(rowSizes({}), [0, 0, 0])
  t.deepEqual(rowSizes({groupLabel: {key: 'dutyItem.tasks', values: {kind: 'pmqa'}}}), [3])
})
