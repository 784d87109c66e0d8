// Records what each test costs and what it reaches. The quick tier and the tests for MariaDB are chosen from that.
import {getCallSites} from 'node:util'
import {Refusal} from '#lib'
import type {Exec} from './collected.ts'
import {recordFormWrites} from './form-writes.ts'
import {marks} from './marks.ts'
import {record} from './records.ts'
import {collectStatements} from './statements.ts'
import {replayState} from './watch-statements.ts'

const source = new URL('../../src/', import.meta.url).href

/** Adds the place of every refusal to `places`, and its caller, because many are made by a shared function. */
function watchRefusals(places: Set<string>): void {
  class Watched extends Error {
    constructor(message: string) {
      super(message)
      if (replayState.isUnderWay) return
      const sites = getCallSites(6, {sourceMap: false}).filter(
        ({scriptName}) => scriptName.startsWith(source) && !scriptName.endsWith('/lib/refusal.ts'),
      )
      for (const {scriptName, lineNumber} of sites.slice(0, 2))
        places.add(`${scriptName.slice(source.length)}:${lineNumber}`)
    }
  }
  Object.setPrototypeOf(Refusal, Watched)
}

/** @returns a function that wraps the test that is being declared */
export function testRecorder(): (file: string, title: string, exec: Exec) => Exec {
  const takeStatements = collectStatements()
  const refusals = new Set<string>()
  watchRefusals(refusals)
  recordFormWrites()
  return (file, title, exec) => {
    const declared = {file, title, slow: marks.has('slow'), once: marks.has('embedded-only')}
    // the same statements may behave differently on a server when they come at once, or with random values
    const always = marks.has('both-databases') || /Promise\.(all|race|any)|fc\.assert/.test(String(exec))
    return async (t, ...args) => {
      takeStatements()
      refusals.clear()
      const begun = performance.now()
      await exec(t, ...args)
      const ms = Math.ceil(performance.now() - begun)
      const sent = takeStatements()
      record('tests', {...declared, ...sent, ms, always: always && sent.queries > 0, refusals: [...refusals]})
    }
  }
}
