package dev.regente.election.platform;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.util.Arrays;

/** A file with the system's cache: what was written can be read at once, and is on disk only after a force. */
final class CachedFile {
    /** The system may write fewer bytes than it was asked to. */
    private static final int MAX_WRITE = 3000;

    private byte[] cache;
    private byte[] disk;
    /** Whether the cache has changes that the system still has to write to disk. */
    private boolean dirty;

    private boolean failing;

    CachedFile(byte[] content) {
        cache = content.clone();
        disk = content.clone();
    }

    /** Makes the next force fail. As on Linux, the lost changes then count as written. */
    void failNextForce() {
        failing = true;
    }

    void losePower() {
        cache = disk.clone();
        dirty = false;
    }

    FileChannel open() {
        return new Channel();
    }

    private final class Channel extends FileChannel {
        @Override
        public int read(ByteBuffer target, long position) {
            int count = (int) Math.min(target.remaining(), cache.length - position);
            if (count <= 0) {
                return -1;
            }
            target.put(cache, (int) position, count);
            return count;
        }

        @Override
        public int write(ByteBuffer source, long position) {
            int count = Math.min(source.remaining(), MAX_WRITE);
            cache = Arrays.copyOf(cache, (int) Math.max(cache.length, position + count));
            source.get(cache, (int) position, count);
            dirty = true;
            return count;
        }

        @Override
        public long size() {
            return cache.length;
        }

        @Override
        public FileChannel truncate(long size) {
            cache = Arrays.copyOf(cache, (int) size);
            dirty = true;
            return this;
        }

        @Override
        public void force(boolean metaData) throws IOException {
            if (failing) {
                failing = false;
                dirty = false;
                throw new IOException("the disk is gone for a moment");
            }
            if (dirty) {
                disk = cache.clone();
                dirty = false;
            }
        }

        @Override
        protected void implCloseChannel() {
            // the cache keeps its content
        }

        @Override
        public int read(ByteBuffer target) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long read(ByteBuffer[] targets, int offset, int length) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int write(ByteBuffer source) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long write(ByteBuffer[] sources, int offset, int length) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long position() {
            throw new UnsupportedOperationException();
        }

        @Override
        public FileChannel position(long position) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long transferTo(long position, long count, WritableByteChannel target) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long transferFrom(ReadableByteChannel source, long position, long count) {
            throw new UnsupportedOperationException();
        }

        @Override
        public MappedByteBuffer map(MapMode mode, long position, long size) {
            throw new UnsupportedOperationException();
        }

        @Override
        public FileLock lock(long position, long size, boolean shared) {
            throw new UnsupportedOperationException();
        }

        @Override
        public FileLock tryLock(long position, long size, boolean shared) {
            throw new UnsupportedOperationException();
        }
    }
}
