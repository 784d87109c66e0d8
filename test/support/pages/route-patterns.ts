// Caches each route's compiled pattern for the whole process. The routes themselves are not shared, because their
// handlers hold one test's database and caches.
import {Router} from '#web/http/router.ts'

type Compiled = {regexp: RegExp; paramNames: unknown[]; _internalWildcard: unknown}
type Layer = Compiled & {opts: object; _configurePathToRegexp(this: Layer, path: string): void}

const layer: Layer = Object.getPrototypeOf(new Router().get('/', () => {}).stack[0])
const compile = layer._configurePathToRegexp
const compiled = new Map<string, Compiled>()

layer._configurePathToRegexp = function (path) {
  const pattern = compiled.getOrInsertComputed(JSON.stringify([path, this.opts]), () => {
    compile.call(this, path)
    return {regexp: this.regexp, paramNames: this.paramNames, _internalWildcard: this._internalWildcard}
  })
  Object.assign(this, pattern)
}
