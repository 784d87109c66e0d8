import fs from 'node:fs'
import {syncBuiltinESMExports} from 'node:module'
import {join} from 'node:path'
import type {ExecutionContext} from 'ava'

/**
 * Makes a folder behave like a disk of its own until the test ends. `statfs` reports its free space, and a write that
 * does not fit fails. With `hasQuota`, only the write reveals the limit.
 */
export function simulateSmallDisk(t: ExecutionContext, folder: string) {
  const {open, statfs, writeFile} = fs.promises
  const usedBytes = () =>
    fs
      .readdirSync(folder, {recursive: true, withFileTypes: true})
      .filter((entry) => entry.isFile())
      .reduce((sum, {parentPath, name}) => sum + fs.statSync(join(parentPath, name)).size, 0)
  let capacity = Number.MAX_SAFE_INTEGER
  const disk = {
    hasQuota: false,
    failedWrites: 0,
    /** Resizes the disk, so that this many bytes are free beside its present files. */
    leaveFree(bytes: number): void {
      capacity = usedBytes() + bytes
    },
  }
  const isOnDisk = (path: unknown) => String(path).startsWith(folder)
  function assertFits({length}: {length: number}): void {
    if (usedBytes() + length <= capacity) return
    disk.failedWrites++
    throw Object.assign(new Error('no space left on device'), {code: disk.hasQuota ? 'EDQUOT' : 'ENOSPC'})
  }
  Object.assign(fs.promises, {
    async statfs(path: string) {
      const real = await statfs(path)
      if (!isOnDisk(path) || disk.hasQuota) return real
      const free = capacity - usedBytes()
      return {...real, bsize: 1, blocks: capacity, bfree: free, bavail: free}
    },
    async writeFile(path: string, content: string, options?: fs.WriteFileOptions) {
      if (isOnDisk(path)) assertFits(content)
      return writeFile(path, content, options)
    },
    async open(...args: Parameters<typeof open>) {
      const handle = await open(...args)
      if (!isOnDisk(args[0])) return handle
      const write = handle.write.bind(handle)
      return Object.assign(handle, {
        async write(bytes: Buffer, ...position: number[]) {
          assertFits(bytes)
          return write(bytes, ...position)
        },
      })
    },
  })
  syncBuiltinESMExports()
  t.teardown(() => {
    Object.assign(fs.promises, {open, statfs, writeFile})
    syncBuiltinESMExports()
  })
  return disk
}
