// Caches each route's compiled pattern for the whole process. The routes themselves are not shared, because their
// handlers hold one test's database and caches.
import {Router} from '#web/http/router.ts'

type Compiled = {regexp: RegExp; paramNames: unknown[]}
type Layer = Compiled & {path: string; opts: {end?: boolean}; _configurePathToRegexp(this: Layer): void}

const layer: Layer = Object.getPrototypeOf(new Router().get('/', () => {}).stack[0])
const compile = layer._configurePathToRegexp
const compiled = new Map<string, Compiled>()

layer._configurePathToRegexp = function () {
  const pattern = compiled.getOrInsertComputed(`${this.opts.end} ${this.path}`, () => {
    compile.call(this)
    return {regexp: this.regexp, paramNames: this.paramNames}
  })
  Object.assign(this, pattern)
}
