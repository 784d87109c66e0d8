import test from 'ava'
import {translator} from '#core'
import {buildDocketProgressIndicator} from '#modules/integrity/docket/docket.page.ts'
import type {Dossier} from '#modules/integrity/docket/dossier.ts'
import {buildStageProgress} from '#web'

const line = (reached: string) =>
  buildStageProgress(['a', 'b', 'c'], reached, (label) => ({label, on: 'day'})).map(({done, current, on}) => [
    done,
    current,
    on,
  ])

test('stages before the current stage are marked as done, and later stages have no date', (t) => {
  t.deepEqual(line('b'), [
    [true, false, 'day'],
    [false, true, 'day'],
    [false, false, null],
  ])
  t.deepEqual(line('c').at(-1), [true, false, 'day'])
})

test('a record whose status is outside the normal sequence, such as cancelled, has no stages', (t) => {
  t.deepEqual(line('cancelled'), [])
})

test('the progress indicator of a complaint case does not show a skipped stage as done', (t) => {
  const dossier = {
    docket: {kind: 'complaint', state: 'report', receivedOn: '2027-01-04', closedOn: null},
    steps: [{kind: 'finding-received', onDay: '2027-01-05', details: {}}],
  } as unknown as Dossier
  t.deepEqual(
    buildDocketProgressIndicator(dossier, 'en', translator('en')).map(({label, done}) => [label, done]),
    [
      ['Intake and screening', true],
      ['Consideration', false],
      ['Decision', false],
      ['Closure', false],
    ],
  )
})
