import {spawnSync} from 'node:child_process'
import test from 'ava'
import manifest from '../../package.json' with {type: 'json'}
import lock from '../../package-lock.json' with {type: 'json'}

test('the lock file has the bundled Node.js of all five platforms, and names no registry', (t) => {
  const packages: Record<string, {version?: string; resolved?: string}> = lock.packages
  const bundles = Object.entries(manifest.optionalDependencies)
  t.is(bundles.length, 5)
  for (const [name, version] of bundles) t.is(packages[`node_modules/${name}`]?.version, version, name)
  t.deepEqual(
    Object.keys(packages).filter((name) => packages[name]?.resolved),
    [],
  )
})

test('a Node.js that cannot run TypeScript fails the compatibility check', (t) => {
  t.is(spawnSync(process.execPath, ['--no-experimental-strip-types', 'bin/node-fits.js']).status, 1)
})

test('a Node.js older than 26 fails the compatibility check', (t) => {
  function checkAs(version: string) {
    const disguise = `data:text/javascript,Object.defineProperty(process.versions,'node',{value:'${version}'})`
    return spawnSync(process.execPath, ['--import', disguise, 'bin/node-fits.js']).status
  }
  t.deepEqual(['24.12.0', '25.9.0', '26.0.0', '27.1.0'].map(checkAs), [1, 1, 0, 0])
})
