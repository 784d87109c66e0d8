// Which tests `npm test` leaves to `npm run test:all`. A new test is in the quick tier until the list is chosen again.
import {readFileSync} from 'node:fs'

export const deferredList = 'test/deferred.txt'
export const pinnedList = 'test/always-quick.txt'

export const titlesIn = (list: string): string[] =>
  readFileSync(list, 'utf8')
    .split(/\r?\n/)
    .filter((line) => line && !line.startsWith('#'))

const deferred = new Set(titlesIn(deferredList))

export const isDeferred = (title: string): boolean => title.startsWith('browser/') || deferred.has(title)
