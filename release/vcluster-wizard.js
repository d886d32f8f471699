#!/usr/bin/env node
// The executable of the built program, whose code is bundled into CommonJS files in `chunks/`. Compiling them
// takes almost half of a short run, so this file loads them with a cache of its own: with Node's
// `enableCompileCache`, `lint` takes a fifth longer. The file is built separately, and therefore cannot
// import anything from the project.
// `import` would be slower: it reads every export of a built-in module, and some of those load further
// modules.
const fs = process.getBuiltinModule("node:fs");
const path = process.getBuiltinModule("node:path");
const { Script } = process.getBuiltinModule("node:vm");
const { tmpdir } = process.getBuiltinModule("node:os");
const { crc32 } = process.getBuiltinModule("node:zlib");
const checksumBytes = 4;
const ownerOnlyPermissions = 448;
/** The permission bits of the group and of all other users. */
const otherUsersPermissions = 63;
/** 0 is success, and 1 means that the input has errors. Anything higher is a usage error. */
const maxRegularExitCode = 1;
const plainWordPattern = /^[a-z]+$/;
/** Matches the name of a cache file, `COMMAND-CHUNK.bin`, such as `lint-terminal.cjs.bin`. */
const cacheFilePattern = /^[^-]+-(?<chunkName>.+\.cjs)\.bin$/;
const [command = "", ...args] = process.argv.slice(2);
const nodeVersionChecksum = crc32(`${process.version} ${process.arch}`);
const chunkFolder = path.join(import.meta.dirname, "chunks");
const cacheFolder = canUseCache() ? prepareCacheFolder() : null;
const loadedModulesByName = new Map();
/** The cache is written at exit, when V8 has compiled all functions that the command needs. */
const pendingCacheWrites = [];
process.on("exit", updateCache);
// Loading this chunk starts the command.
const { finished } = requireChunk("./terminal.cjs");
await finished;
function canUseCache() {
	// The MCP server promises to write no file.
	if (command === "mcp") return false;
	// The command becomes part of a file name.
	if (!plainWordPattern.test(command)) return false;
	return !process.env["NODE_DISABLE_COMPILE_CACHE"];
}
/**
* Returns the path of the folder for compiled code. Returns null if this run has just created the folder, or
* if other users have access to it.
*/
function prepareCacheFolder() {
	// Windows has no user IDs. There, each user already has a separate temporary folder.
	const userId = process.getuid?.();
	const folder = path.join(tmpdir(), `vcluster-wizard-cache-${userId ?? "user"}`);
	try {
		if (!fs.existsSync(folder)) {
			fs.mkdirSync(folder, { mode: ownerOnlyPermissions });
			// The first run saves nothing: that would add a tenth to its time, and in CI it is often the only run.
			return null;
		}
		const stats = fs.lstatSync(folder);
		const isOwnerOnly = stats.uid === userId && (stats.mode & otherUsersPermissions) === 0;
		const isPrivate = userId === undefined || isOwnerOnly;
		return stats.isDirectory() && isPrivate ? folder : null;
	} catch {
		return null;
	}
}
/**
* Loads a chunk such as `./lint.cjs`, or a module of Node. The chunks get this function as their `require`.
*/
function requireChunk(moduleName) {
	if (!moduleName.startsWith("./")) return process.getBuiltinModule(moduleName);
	const loadedModule = loadedModulesByName.get(moduleName);
	if (loadedModule) return loadedModule.exports;
	const chunkName = moduleName.slice("./".length);
	const chunkPath = path.join(chunkFolder, chunkName);
	const script = compileChunk(chunkName, chunkPath);
	const module = { exports: {} };
	loadedModulesByName.set(moduleName, module);
	const runChunk = script.runInThisContext();
	runChunk(module.exports, requireChunk, module, chunkPath);
	return module.exports;
}
/** Compiles a chunk with its cached code. If there is no usable code, it schedules a write to the cache. */
function compileChunk(chunkName, chunkPath) {
	const source = fs.readFileSync(chunkPath);
	const wrappedSource = `(function(exports,require,module,__filename){${source.toString()}\n})`;
	if (!cacheFolder) return new Script(wrappedSource, { filename: chunkPath });
	// Each command has its own cache file, because V8 compiles only the functions that are called. Another
	// build overwrites the same file.
	const cachePath = path.join(cacheFolder, `${command}-${chunkName}.bin`);
	const cachedData = readCachedCode(cachePath, source);
	const script = new Script(wrappedSource, {
		filename: chunkPath,
		cachedData
	});
	if (!cachedData || script.cachedDataRejected) {
		pendingCacheWrites.push(() => writeCachedCode(cachePath, source, script.createCachedData()));
	}
	return script;
}
/** Returns undefined if the file is missing, damaged, or made for another source or version of Node. */
function readCachedCode(cachePath, source) {
	try {
		const fileBytes = fs.readFileSync(cachePath);
		const savedChecksum = fileBytes.readUInt32LE();
		const compiledCode = fileBytes.subarray(checksumBytes);
		return savedChecksum === computeChecksum(source, compiledCode) ? compiledCode : undefined;
	} catch {
		return undefined;
	}
}
/** An interrupted write is harmless, because the checksum is then wrong. */
function writeCachedCode(cachePath, source, compiledCode) {
	const checksum = Buffer.alloc(checksumBytes);
	checksum.writeUInt32LE(computeChecksum(source, compiledCode));
	fs.writeFileSync(cachePath, Buffer.concat([checksum, compiledCode]));
}
/**
* V8 compares only the length of the source, and crashes on damaged code. So each cache file starts with a
* checksum of the source, the compiled code and the version of Node.
*/
function computeChecksum(source, compiledCode) {
	return crc32(compiledCode, crc32(source, nodeVersionChecksum));
}
function updateCache(exitCode) {
	if (!cacheFolder || pendingCacheWrites.length === 0 || !isTypicalRun(exitCode)) return;
	try {
		for (const write of pendingCacheWrites) write();
		removeObsoleteCacheFiles(cacheFolder);
	} catch {
		// The next run compiles again.
	}
}
/**
* Help and usage errors end early, and a batch does its work in other threads. Such a run has not compiled
* the functions that later runs need, so its code is not worth saving.
*/
function isTypicalRun(exitCode) {
	const isUsageError = exitCode > maxRegularExitCode;
	const isHelpOrBatch = [
		"-h",
		"--help",
		"--batch"
	].some((flag) => args.includes(flag));
	return !isUsageError && !isHelpOrBatch;
}
/** Removes the code of chunks that only other builds have. */
function removeObsoleteCacheFiles(folder) {
	const currentChunkNames = new Set(fs.readdirSync(chunkFolder));
	for (const fileName of fs.readdirSync(folder)) {
		const chunkName = cacheFilePattern.exec(fileName)?.groups?.["chunkName"];
		const isObsolete = chunkName !== undefined && !currentChunkNames.has(chunkName);
		if (isObsolete) fs.unlinkSync(path.join(folder, fileName));
	}
}
